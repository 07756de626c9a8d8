package lab;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.server.log.remote.storage.LogSegmentData;
import org.apache.kafka.server.log.remote.storage.RemoteLogSegmentMetadata;
import org.apache.kafka.server.log.remote.storage.RemoteResourceNotFoundException;
import org.apache.kafka.server.log.remote.storage.RemoteStorageException;
import org.apache.kafka.server.log.remote.storage.RemoteStorageManager;

/** Remote storage in the folder rsm.config.storage.root, which all brokers share. */
public class FolderStorage implements RemoteStorageManager {
    private Path root;

    @Override
    public void configure(Map<String, ?> settings) {
        root = Path.of(settings.get("storage.root").toString());
    }

    private Path locate(RemoteLogSegmentMetadata segment, Object part) {
        return root.resolve(segment.remoteLogSegmentId().id() + "." + part);
    }

    @Override
    public Optional<RemoteLogSegmentMetadata.CustomMetadata> copyLogSegmentData(RemoteLogSegmentMetadata segment, LogSegmentData data)
            throws RemoteStorageException {
        try {
            copy(data.logSegment(), locate(segment, "log"));
            copy(data.offsetIndex(), locate(segment, IndexType.OFFSET));
            copy(data.timeIndex(), locate(segment, IndexType.TIMESTAMP));
            copy(data.producerSnapshotIndex(), locate(segment, IndexType.PRODUCER_SNAPSHOT));
            if (data.transactionIndex().isPresent()) {
                copy(data.transactionIndex().get(), locate(segment, IndexType.TRANSACTION));
            }
            byte[] epochs = new byte[data.leaderEpochIndex().remaining()];
            data.leaderEpochIndex().duplicate().get(epochs);
            Files.write(locate(segment, IndexType.LEADER_EPOCH), epochs);
            return Optional.empty();
        } catch (IOException problem) {
            throw new RemoteStorageException(problem);
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        Files.copy(from, to, StandardCopyOption.REPLACE_EXISTING);
    }

    @Override
    public InputStream fetchLogSegment(RemoteLogSegmentMetadata segment, int start) throws RemoteStorageException {
        return open(locate(segment, "log"), start);
    }

    @Override
    public InputStream fetchLogSegment(RemoteLogSegmentMetadata segment, int start, int end) throws RemoteStorageException {
        return fetchLogSegment(segment, start);
    }

    @Override
    public InputStream fetchIndex(RemoteLogSegmentMetadata segment, IndexType type) throws RemoteStorageException {
        return open(locate(segment, type), 0);
    }

    private static InputStream open(Path path, int start) throws RemoteStorageException {
        try {
            InputStream stream = Files.newInputStream(path);
            stream.skip(start);
            return stream;
        } catch (NoSuchFileException problem) {
            throw new RemoteResourceNotFoundException(problem);
        } catch (IOException problem) {
            throw new RemoteStorageException(problem);
        }
    }

    @Override
    public void deleteLogSegmentData(RemoteLogSegmentMetadata segment) throws RemoteStorageException {
        try {
            Files.deleteIfExists(locate(segment, "log"));
            for (IndexType type : IndexType.values()) {
                Files.deleteIfExists(locate(segment, type));
            }
        } catch (IOException problem) {
            throw new RemoteStorageException(problem);
        }
    }

    @Override
    public void close() {}
}
