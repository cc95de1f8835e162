package onsite.runner.java;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JdkSecuritySettingsTest {
    @Test
    void includesAreFollowedThroughTheJdkToTheSystemsPolicy(@TempDir Path machine) throws IOException {
        Path home = machine.resolve("jdk");
        Path security = home.resolve("conf/security");
        Path policy = Files.writeString(machine.resolve("java.config"), "include java.config\n");
        Path unused = Files.writeString(machine.resolve("unused"), "");
        Files.createDirectories(security.resolve("redhat/true"));
        Files.writeString(
                security.resolve("java.security"),
                "# include " + unused + "\ninclude redhat/${undefined.property}/policies.properties\n");
        Files.writeString(security.resolve("redhat/policies.properties"), "include=true/policies.properties\n");
        Files.writeString(security.resolve("redhat/true/policies.properties"), "include " + policy + "\n");

        assertThat(JdkSecuritySettings.filesOutside(home)).containsExactly(policy);
    }
}
