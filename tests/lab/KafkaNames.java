import java.io.BufferedReader;
import java.io.FileInputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.net.InetAddress;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.metrics.internals.PluginMetricsImpl;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.ssl.SslPrincipalMapper;
import org.apache.kafka.metadata.authorizer.StandardAcl;
import org.apache.kafka.metadata.authorizer.StandardAuthorizer;
import org.apache.kafka.server.authorizer.Action;

/** Asks Kafka's own principal mapper and authorizer. Each line of the input is a question, with tabs between its words. */
public class KafkaNames {
    public static void main(String[] arguments) throws Exception {
        var out = new PrintStream(System.out, true, "UTF-8");
        for (String line : new BufferedReader(new InputStreamReader(System.in, "UTF-8")).lines().toList()) {
            String[] words = line.split("\t");
            out.println(words[0].equals("map") ? map(words[1], words[2]) : deny(words[1], words[2], words[3], words[4]));
        }
    }

    static String map(String rules, String subject) {
        try {
            return SslPrincipalMapper.fromRules(rules).getName(subject);
        } catch (Exception refused) {
            return "None";
        }
    }

    /** Whether the owner of a certificate may read a topic from an address, if everyone may but for one denial. */
    static String deny(String principal, String host, String file, String address) throws Exception {
        var certificate = (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(new FileInputStream(file));
        var client = new KafkaPrincipal("User", map("DEFAULT", certificate.getSubjectX500Principal().getName()));
        var authorizer = new StandardAuthorizer();
        authorizer.configure(Map.of());
        authorizer.withPluginMetrics(new PluginMetricsImpl(new Metrics(), Map.of()));
        authorizer.completeInitialLoad();
        authorizer.addAcl(Uuid.randomUuid(), acl("User:*", "*", AclPermissionType.ALLOW));
        authorizer.addAcl(Uuid.randomUuid(), acl(principal, host, AclPermissionType.DENY));
        var header = new RequestHeader(ApiKeys.FETCH, ApiKeys.FETCH.latestVersion(), "", 0);
        var request = new RequestContext(header, "", InetAddress.getByName(address), client, null, null, null, false);
        var read = new Action(AclOperation.READ, new ResourcePattern(ResourceType.TOPIC, "pay", PatternType.LITERAL), 1, false, false);
        return authorizer.authorize(request, List.of(read)).get(0).name();
    }

    static StandardAcl acl(String principal, String host, AclPermissionType permission) {
        return new StandardAcl(ResourceType.TOPIC, "pay", PatternType.LITERAL, principal, host, AclOperation.READ, permission);
    }
}
