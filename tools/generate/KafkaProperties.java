import java.io.BufferedReader;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;

/**
 * What a Kafka release itself says of its properties: the ConfigDef of brokers and controllers, the one of topics, and which
 * properties it takes as dynamic values. For tools/generate/property_table.py; runs from source with Kafka's libs on the class path.
 *
 * Output, one a line, tabs between: whose (`node`, `topic`, `dynamic` for a property that no file has), name, type, how it
 * can be changed (`read-only`, `per-broker`, `cluster-wide`; of a topic's the node's property that gives its default), `internal` or `-`, what is valid, the default.
 *
 * With the argument `judge` it reads values instead, one a line: whose, name, value. For each it prints `yes` and the value as
 * Kafka reads it, or `no` and why. `\` and line ends are escaped everywhere.
 *
 * With the argument `start` and a file of properties it reads changes of these, one a line, name and value with tabs between. For
 * each it prints `yes` when a node with them would start as far as its configuration goes, or `no` and why.
 */
public class KafkaProperties {
    private static final String NO_DEFAULT = "(none)";
    private static final String NULL = "(null)";

    /** Prints everything, or judges values. */
    public static void main(String[] arguments) throws ReflectiveOperationException, IOException {
        if (arguments.length > 1) {
            start(arguments[1]);
            return;
        }
        if (arguments.length > 0) {
            judge();
            return;
        }
        Set<String> dynamic = names("ALL_DYNAMIC_CONFIGS", "AllDynamicConfigs");
        Set<String> single = names("PER_BROKER_CONFIGS", "PerBrokerConfigs");
        for (ConfigDef.ConfigKey key : node().configKeys().values()) {
            String mode = !dynamic.contains(key.name) ? "read-only" : single.contains(key.name) ? "per-broker" : "cluster-wide";
            print("node", key, mode);
        }
        Field topicConfigSynonyms = Class.forName("org.apache.kafka.server.config.ServerTopicConfigSynonyms").getDeclaredField("TOPIC_CONFIG_SYNONYMS");
        Map<?, ?> synonyms = (Map<?, ?>) read(topicConfigSynonyms, null);
        for (ConfigDef.ConfigKey key : topics().configKeys().values()) {
            Object synonym = synonyms.get(key.name);
            print("topic", key, synonym == null ? "-" : synonym.toString());
        }
        for (ConfigDef.ConfigKey key : quotas().configKeys().values()) {
            if (!node().names().contains(key.name)) {
                print("dynamic", key, "per-broker");
            }
        }
    }

    private static void judge() throws ReflectiveOperationException, IOException {
        ConfigDef node = node();
        ConfigDef topics = topics();
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        PrintStream output = new PrintStream(System.out, false, StandardCharsets.UTF_8);
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            String[] words = line.split("\t", 3);
            ConfigDef.ConfigKey key = (words[0].equals("topic") ? topics : node).configKeys().get(words[1]);
            try {
                Object value = ConfigDef.parseType(key.name, unescaped(words[2]), key.type);
                if (key.validator != null) {
                    key.validator.ensureValid(key.name, value);
                }
                output.println("yes\t" + escaped(ConfigDef.convertToString(value, key.type)));
            } catch (ConfigException refused) {
                output.println("no\t" + escaped(refused.getMessage()));
            }
        }
        output.flush();
    }

    private static void start(String file) throws ReflectiveOperationException, IOException {
        Properties given = new Properties();
        try (InputStream input = new FileInputStream(file)) {
            given.load(input);
        }
        Constructor<?> whole = Class.forName("kafka.server.KafkaConfig").getConstructor(Map.class, boolean.class);
        Method forLogs = whole.getDeclaringClass().getMethod("extractLogConfigMap");
        Class<?> logs = Class.forName("org.apache.kafka.storage.internals.log.LogConfig");
        Method checked = logs.getMethod("validateBrokerLogConfigValues", Map.class, boolean.class);
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        PrintStream output = new PrintStream(System.out, false, StandardCharsets.UTF_8);
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            Map<Object, Object> changed = new TreeMap<>(given);
            String[] words = line.split("\t", -1);
            for (int index = 0; index < words.length; index += 2) {
                changed.put(words[index], unescaped(words[index + 1]));
            }
            try {
                Object config = whole.newInstance(changed, false);
                Object ofLogs = forLogs.invoke(config);
                checked.invoke(null, ofLogs, "true".equals(changed.get("remote.log.storage.system.enable")));
                logs.getConstructor(Map.class).newInstance(ofLogs);
                output.println("yes\t");
            } catch (InvocationTargetException refused) {
                output.println("no\t" + escaped(String.valueOf(refused.getCause().getMessage())));
            }
        }
        output.flush();
    }

    private static ConfigDef topics() throws ReflectiveOperationException {
        return (ConfigDef) invoke("org.apache.kafka.storage.internals.log.LogConfig", "configDefCopy");
    }

    private static ConfigDef node() throws ReflectiveOperationException {
        return (ConfigDef) invoke("kafka.server.KafkaConfig", "configDef");
    }

    private static ConfigDef quotas() throws ReflectiveOperationException {
        return (ConfigDef) invoke("org.apache.kafka.server.config.QuotaConfig|org.apache.kafka.server.config.QuotaConfigs", "brokerQuotaConfigs");
    }

    /** Kafka 4.3 moved the class from Scala, whose objects keep their values in fields of `Name$`, to Java. */
    private static Set<String> names(String java, String scala) throws ReflectiveOperationException {
        try {
            Class<?> type = Class.forName("org.apache.kafka.server.config.DynamicBrokerConfig");
            return strings(read(type.getDeclaredField(java), null));
        } catch (ClassNotFoundException before) {
            return strings(read(Class.forName("kafka.server.DynamicBrokerConfig$").getDeclaredField(scala), null));
        }
    }

    private static Set<String> strings(Object set) throws ReflectiveOperationException {
        Set<String> found = new TreeSet<>();
        if (set instanceof Collection) {
            ((Collection<?>) set).forEach(one -> found.add(one.toString()));
            return found;
        }
        Object all = opened(set.getClass().getMethod("iterator")).invoke(set);
        Method more = opened(Class.forName("scala.collection.Iterator").getMethod("hasNext"));
        Method next = opened(Class.forName("scala.collection.Iterator").getMethod("next"));
        while ((Boolean) more.invoke(all)) {
            found.add(next.invoke(all).toString());
        }
        return found;
    }

    private static Object invoke(String types, String method) throws ReflectiveOperationException {
        for (String name : types.split("\\|")) {
            try {
                return opened(Class.forName(name).getDeclaredMethod(method)).invoke(null);
            } catch (ClassNotFoundException elsewhere) {
                continue;
            }
        }
        throw new ClassNotFoundException(types);
    }

    private static <T extends AccessibleObject> T opened(T member) {
        member.setAccessible(true);
        return member;
    }

    private static Object read(Field field, Object of) throws IllegalAccessException {
        return opened(field).get(of);
    }

    private static void print(String whose, ConfigDef.ConfigKey key, String mode) throws IllegalAccessException {
        String value = NO_DEFAULT;
        if (!ConfigDef.NO_DEFAULT_VALUE.equals(key.defaultValue)) {
            value = key.defaultValue == null ? NULL : ConfigDef.convertToString(key.defaultValue, key.type);
        }
        String internal = key.internalConfig ? "internal" : "-";
        String valid = key.validator == null ? "-" : String.join(" and ", valid(key.validator));
        System.out.println(String.join("\t", whose, key.name, key.type.toString().toLowerCase(), mode, internal, escaped(valid), escaped(value)));
    }

    private static String unescaped(String text) {
        StringBuilder found = new StringBuilder();
        for (int index = 0; index < text.length(); index++) {
            char one = text.charAt(index);
            if (one == '\\') {
                char after = text.charAt(++index);
                one = after == 't' ? '\t' : after == 'n' ? '\n' : after == 'r' ? '\r' : after;
            }
            found.append(one);
        }
        return found.toString();
    }

    private static String escaped(String text) {
        return text.replace("\\", "\\\\").replace("\t", "\\t").replace("\n", "\\n").replace("\r", "\\r");
    }

    /** Kafka's validators keep what they allow in private fields; their class and fields say all that can be checked. */
    private static List<String> valid(ConfigDef.Validator validator) throws IllegalAccessException {
        List<String> found = new ArrayList<>();
        Map<String, Object> fields = new TreeMap<>();
        for (Class<?> type = validator.getClass(); type != null && type != Object.class; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers()) && !field.isSynthetic()) {
                    fields.put(field.getName(), read(field, validator));
                }
            }
        }
        String name = validator.getClass().getSimpleName();
        if (validator instanceof ConfigDef.CompositeValidator) {
            for (Object part : (List<?>) fields.get("validators")) {
                found.addAll(valid((ConfigDef.Validator) part));
            }
        } else if (validator instanceof ConfigDef.LambdaValidator || name.isEmpty()) {
            found.add("Lambda " + validator);
        } else {
            found.add(name + fields.entrySet().stream().map(one -> " " + one.getKey() + "=" + flat(one.getValue())).collect(Collectors.joining()));
        }
        return found;
    }

    private static String flat(Object value) {
        if (value instanceof ConfigDef.ValidString) {
            return String.valueOf(value);
        }
        return value instanceof Collection ? "[" + ((Collection<?>) value).stream().map(String::valueOf).sorted().collect(Collectors.joining(",")) + "]" : String.valueOf(value);
    }
}
