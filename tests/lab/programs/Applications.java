import java.io.FileReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.state.Stores;

/**
 * Applications as companies have them, with their intervals divided by twenty. Each reads the topic of its own name, which has two
 * partitions, in a group of that name. It runs while the folder of switches has a file of its name, and starts again after an error.
 * Arguments: settings, folder.
 */
public class Applications {
    interface Application {
        void run(String name) throws Exception;
    }

    static final Duration POLL = Duration.ofMillis(500);
    static final List<String> FED = List.of(
        "counts-classic", "counts-streams", "profiles", "batch", "manual", "modern", "queue", "glance", "minor", "mirrored-eu", "billing");
    static final Properties CONNECTION = new Properties();
    static Path switches;

    public static void main(String[] arguments) throws Exception {
        CONNECTION.load(new FileReader(arguments[0]));
        switches = Path.of(arguments[1]);
        start("feed", Applications::feed);
        start("counts-classic", name -> count(name, "classic"));
        start("counts-streams", name -> count(name, "streams"));
        for (String name : List.of("profiles", "minor", "mirrored-eu", "billing", "payments", "ledger")) {
            start(name, group -> read(group, "classic"));
        }
        start("modern", name -> read(name, "consumer"));
        start("batch", Applications::runBatch);
        start("manual", Applications::assignPartitions);
        start("queue", Applications::share);
        start("glance", Applications::glance);
        start("payments-writers", name -> overlap(name, "payments"));
        start("ledger-writers", name -> overlap(name, "ledger"));
        start("payments-import", Applications::holdTransaction);
        start("billing-restless", Applications::joinAndLeave);
    }

    static boolean isOn(String name) {
        return Files.exists(switches.resolve(name));
    }

    static void start(String name, Application application) {
        new Thread(() -> {
            while (true) {
                try {
                    Thread.sleep(1000);
                    if (isOn(name)) {
                        application.run(name);
                    }
                } catch (Exception problem) {
                    System.out.println(name + ": " + problem);
                }
            }
        }, name).start();
    }

    static void rest(String name, int seconds) throws InterruptedException {
        for (int second = 0; second < seconds && isOn(name); second++) {
            Thread.sleep(1000);
        }
    }

    static Properties settings(String... pairs) {
        Properties all = new Properties();
        all.putAll(CONNECTION);
        for (int at = 0; at < pairs.length; at += 2) {
            all.put(pairs[at], pairs[at + 1]);
        }
        return all;
    }

    static KafkaProducer<String, String> producer(String... pairs) {
        return new KafkaProducer<>(settings(pairs), new StringSerializer(), new StringSerializer());
    }

    static KafkaConsumer<String, String> consumer(String name, String protocol, String... pairs) {
        Properties all = settings(pairs);
        all.putAll(Map.of("group.id", name, "client.id", name, "group.protocol", protocol, "enable.auto.commit", "false"));
        all.putAll(Map.of("auto.offset.reset", "earliest", "isolation.level", "read_committed", "fetch.min.bytes", "2000"));
        return new KafkaConsumer<>(all, new StringDeserializer(), new StringDeserializer());
    }

    /** Five messages a second for each partition. */
    static void feed(String name) throws Exception {
        try (var producer = producer("client.id", name)) {
            while (isOn(name)) {
                for (String topic : FED) {
                    for (int number = 0; number < 10; number++) {
                        producer.send(new ProducerRecord<>(topic, number % 2, "key-" + number, number + "x".repeat(200)));
                    }
                }
                producer.flush();
                Thread.sleep(1000);
            }
        }
    }

    /** Kafka Streams with a repartition topic and exactly-once. */
    static void count(String name, String protocol) throws Exception {
        var builder = new StreamsBuilder();
        builder.stream(name, Consumed.with(Serdes.String(), Serdes.String()))
            .groupBy((key, value) -> value.substring(0, 1), Grouped.with(Serdes.String(), Serdes.String()))
            .count(Materialized.as(Stores.inMemoryKeyValueStore("store")));
        Properties all = settings("application.id", name, "group.protocol", protocol, "processing.guarantee", "exactly_once_v2",
            "commit.interval.ms", "1500", "repartition.purge.interval.ms", "1500", "transaction.timeout.ms", "60000");
        try (var streams = new KafkaStreams(builder.build(), all)) {
            streams.start();
            while (isOn(name) && !streams.state().hasCompletedShutdown()) {
                Thread.sleep(500);
            }
        }
    }

    /** Commits the offset after the last message, as many frameworks do, and so stays before the markers of transactions. */
    static void read(String name, String protocol) throws Exception {
        try (var consumer = consumer(name, protocol, "max.partition.fetch.bytes", name.equals("billing") ? "3000" : "1000000")) {
            consumer.subscribe(List.of(name));
            while (isOn(name)) {
                Map<TopicPartition, OffsetAndMetadata> done = new HashMap<>();
                for (var message : consumer.poll(POLL)) {
                    done.put(new TopicPartition(name, message.partition()), new OffsetAndMetadata(message.offset() + 1));
                }
                if (isOn(name + "-poisoned")) {
                    done.remove(new TopicPartition(name, 1));
                }
                if (!done.isEmpty()) {
                    consumer.commitSync(done);
                }
                Thread.sleep(200);
            }
        }
    }

    static void runBatch(String name) throws Exception {
        try (var consumer = consumer(name, "classic", "max.poll.records", "100000")) {
            consumer.subscribe(List.of(name));
            while (consumer.poll(POLL).isEmpty() && isOn(name)) {
                Thread.sleep(100);
            }
            for (int round = 0; round < 4; round++) {
                consumer.poll(POLL);
            }
            consumer.commitSync();
        }
        rest(name, 90);
    }

    /** As Flink does it: no members, and a commit at each checkpoint. */
    static void assignPartitions(String name) throws Exception {
        try (var consumer = consumer(name, "classic")) {
            consumer.assign(List.of(new TopicPartition(name, 0), new TopicPartition(name, 1)));
            for (long checkpoint = 0; isOn(name); Thread.sleep(500)) {
                if (!consumer.poll(POLL).isEmpty() && System.currentTimeMillis() > checkpoint) {
                    consumer.commitSync();
                    checkpoint = System.currentTimeMillis() + 28_000;
                }
            }
        }
    }

    static void share(String name) throws Exception {
        try (var consumer = new KafkaShareConsumer<>(settings("group.id", name), new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(name));
            while (isOn(name)) {
                consumer.poll(POLL);
                consumer.commitSync();
                Thread.sleep(500);
            }
        }
    }

    /** Reads five messages, and never comes back. */
    static void glance(String name) throws Exception {
        try (var consumer = consumer(name, "classic", "max.poll.records", "1")) {
            consumer.subscribe(List.of(name));
            for (int count = 0; count < 5; ) {
                count += consumer.poll(POLL).count();
            }
            consumer.commitSync();
        }
        Files.delete(switches.resolve(name));
    }

    /** Two producers whose transactions overlap; the second always aborts. */
    static void overlap(String name, String topic) throws Exception {
        try (var first = producer("transactional.id", name + "-1"); var second = producer("transactional.id", name + "-2")) {
            first.initTransactions();
            second.initTransactions();
            while (isOn(name)) {
                for (var producer : List.of(first, second)) {
                    producer.beginTransaction();
                    for (int number = 0; number < 6; number++) {
                        producer.send(new ProducerRecord<>(topic, number % 2, "key", "value"));
                    }
                    producer.flush();
                }
                first.commitTransaction();
                second.abortTransaction();
                Thread.sleep(1000);
            }
        }
    }

    static void holdTransaction(String name) throws Exception {
        try (var producer = producer("transactional.id", name, "transaction.timeout.ms", "900000")) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("payments", 0, "key", "value")).get();
            rest(name, Integer.MAX_VALUE);
            producer.abortTransaction();
        }
    }

    /** A member of billing that crashes after each start. */
    static void joinAndLeave(String name) throws Exception {
        try (var consumer = consumer("billing", "classic")) {
            consumer.subscribe(List.of("billing"));
            while (consumer.assignment().isEmpty() && isOn(name)) {
                consumer.poll(POLL);
            }
        }
    }
}
