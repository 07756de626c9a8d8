import java.io.File;
import java.io.FileReader;
import java.util.Properties;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** Sends numbers in transactions of ten while a file exists, and prints how many. Any error ends it. Arguments: settings, topic, file. */
public class Transactions {
    public static void main(String[] arguments) throws Exception {
        Properties settings = new Properties();
        settings.load(new FileReader(arguments[0]));
        settings.put("transactional.id", arguments[1]);
        int sent = 0;
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            while (new File(arguments[2]).exists()) {
                producer.beginTransaction();
                for (int end = sent + 10; sent < end; sent++) {
                    producer.send(new ProducerRecord<>(arguments[1], "" + sent, "" + sent));
                }
                producer.commitTransaction();
                Thread.sleep(1000);
            }
        }
        System.out.println(sent);
    }
}
