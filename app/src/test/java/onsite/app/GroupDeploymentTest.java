package onsite.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import onsite.app.platform.modelclient.LlmEndpoint;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GroupDeploymentTest {
    private static final String UNUSED_DATABASE = "postgresql://onsite@127.0.0.1:1/onsite";

    @Test
    void aGroupInheritsNeitherTheWaiverNorTheLanguageModelOfItsDataFolder(@TempDir Path home) {
        var context = TestContext.of(home, System.err);
        var own = new LocalDeployment(context, context.home(), 0);
        own.programRunner().waiver().give();
        own.languageModel().use(new LlmEndpoint(URI.create("http://127.0.0.1:1/v1"), "mine", "key"));
        var group = new GroupDeployment(
                context,
                GroupSettings.of(Map.of(GroupSettings.DATABASE, UNUSED_DATABASE))
                        .orElseThrow(),
                0);

        assertThat(own.programRunner().waiver().isGiven()).isTrue();
        assertThat(own.languageModel().get()).isPresent();
        assertThat(group.programRunner().waiver().isGiven()).isFalse();
        assertThat(group.languageModel().get()).isEmpty();
    }
}
