package lab;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.metrics.KafkaMetric;
import org.apache.kafka.common.metrics.MetricsReporter;

/** A metrics reporter that writes the path of its own jar to the file lab.marker, so that a test sees which one Kafka has loaded. */
public class StartMarker implements MetricsReporter {
    @Override
    public void configure(Map<String, ?> settings) {
        try {
            String jar = getClass().getProtectionDomain().getCodeSource().getLocation().getPath();
            Files.writeString(Path.of(settings.get("lab.marker").toString()), jar);
        } catch (IOException problem) {
            throw new UncheckedIOException(problem);
        }
    }

    @Override
    public void init(List<KafkaMetric> metrics) {}

    @Override
    public void metricChange(KafkaMetric metric) {}

    @Override
    public void metricRemoval(KafkaMetric metric) {}

    @Override
    public void close() {}
}
