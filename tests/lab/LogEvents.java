import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.LoggerFactory;

/** Logs the text of a file as Kafka would, plainly and with an exception. Arguments: the file, and the loggers. */
public class LogEvents {
    public static void main(String[] arguments) throws Exception {
        String text = Files.readString(Path.of(arguments[0]), StandardCharsets.UTF_8);
        Thread.currentThread().setName("thread \"1\"");
        for (int index = 1; index < arguments.length; index++) {
            var logger = LoggerFactory.getLogger(arguments[index]);
            logger.debug("below the level");
            logger.warn(text);
            logger.error("failed", new IllegalStateException(text, new RuntimeException("the \"cause\"")));
        }
    }
}
