import java.io.FileReader;
import java.util.Properties;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.state.Stores;

/** Counts the equal messages of the topic clicks into totals, exactly once, with a repartition topic and a changelog. Arguments: settings, protocol. */
public class Counts {
    public static void main(String[] arguments) throws Exception {
        var settings = new Properties();
        settings.load(new FileReader(arguments[0]));
        settings.put("application.id", "counts");
        settings.put("group.protocol", arguments[1]);
        settings.put("processing.guarantee", "exactly_once_v2");
        settings.put("repartition.purge.interval.ms", "1000");
        settings.put("default.key.serde", Serdes.StringSerde.class);
        settings.put("default.value.serde", Serdes.StringSerde.class);
        if (arguments[1].equals("classic")) {
            // A member of the classic protocol does not leave its group when it closes.
            settings.put("session.timeout.ms", "6000");
            settings.put("heartbeat.interval.ms", "1000");
        }
        var builder = new StreamsBuilder();
        builder.<String, String>stream("clicks")
            .groupBy((key, value) -> value)
            .count(Materialized.as(Stores.inMemoryKeyValueStore("store")))
            .toStream()
            .mapValues((key, count) -> key + "=" + count)
            .to("totals");
        var streams = new KafkaStreams(builder.build(), settings);
        Runtime.getRuntime().addShutdownHook(new Thread(streams::close));
        streams.start();
    }
}
