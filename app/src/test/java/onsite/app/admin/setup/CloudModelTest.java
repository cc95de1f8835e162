package onsite.app.admin.setup;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.Map;
import java.util.Optional;
import onsite.app.platform.html.Form;
import onsite.app.platform.modelclient.LlmEndpoint;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CloudModelTest {
    private static LanguageModelForm setup(String model) {
        var server = new LlmEndpoint(URI.create("http://localhost:11434/v1"), model, "");
        return new LanguageModelForm(
                Optional.of(server), false, Optional.empty(), new Form(Map.of()), new LanguageModelForm.Step.Start());
    }

    @ParameterizedTest
    @ValueSource(strings = {"gpt-oss:120b-cloud", "glm-4.6:cloud", "GLM-4.6:Cloud"})
    void aCloudModelIsRemoteAtALocalAddress(String model) {
        assertThat(setup(model).leaves()).isEqualTo("Interviews go to Ollama's cloud (through localhost:11434)");
        assertThat(setup(model).destination())
                .isEqualTo("All of this leaves your machine and goes to Ollama's cloud (through localhost:11434).");
    }

    @ParameterizedTest
    @ValueSource(strings = {"gpt-oss:120b", "cloud", "wordcloud", "my-cloud-helper:7b"})
    void otherModelsStayLocal(String model) {
        assertThat(setup(model).leaves()).isEqualTo("Interviews go to a server on this machine");
    }
}
