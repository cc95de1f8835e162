package onsite.localmodels.models;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import onsite.localmodels.TestModels;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ModelStoreTest {
    @TempDir
    private Path folder;

    private ModelStore installed() throws ModelException {
        var models = new ModelStore(folder);
        models.install(
                PretrainedModel.MEANING, ModelStore.from(TestModels.models().folder()), _ -> {});
        return models;
    }

    private void assertRefused(ModelStore.Source source, String sentence) throws IOException {
        var models = new ModelStore(folder);
        assertThatThrownBy(() -> models.install(PretrainedModel.MEANING, source, _ -> {}))
                .isInstanceOf(ModelException.class)
                .hasMessageContaining(sentence);
        assertThat(models.embedder()).isEmpty();
        try (Stream<Path> left = Files.walk(folder)) {
            assertThat(left.filter(Files::isRegularFile)).isEmpty();
        }
    }

    @Test
    void aWrongShortOrInterruptedFileIsNotInstalled() throws IOException {
        assertRefused((_, file) -> new ByteArrayInputStream(new byte[(int) file.bytes()]), "has the wrong checksum");
        assertRefused((_, _) -> new ByteArrayInputStream(new byte[10]), "is incomplete");
        assertRefused(
                (_, _) -> new InputStream() {
                    @Override
                    public int read() throws IOException {
                        throw new IOException("reset");
                    }

                    @Override
                    public int read(byte[] bytes, int from, int length) throws IOException {
                        return read();
                    }
                },
                "was interrupted");
        assertRefused(ModelStore.from(folder), "doesn't contain meaning/onnx/model_quantized.onnx");
        assertRefused(ModelStore.from(folder.resolve("nowhere")), "There's no folder at");
    }

    @Test
    void whatIsInstalledIsNotFetchedAgain() throws ModelException {
        ModelStore models = installed();
        models.install(
                PretrainedModel.MEANING,
                (_, file) -> {
                    throw new ModelException("fetched " + file);
                },
                _ -> {});
        assertThat(models.find(PretrainedModel.MEANING)).isPresent();
        assertThat(models.find(PretrainedModel.HEARING)).isEmpty();
    }

    @Test
    void aDamagedModelIsNotLoadedUntilItIsInstalledAgain() throws Exception {
        ModelStore models = installed();
        Path vocabulary = folder.resolve("meaning/vocab.txt");
        Files.write(vocabulary, new byte[(int) Files.size(vocabulary)]);

        assertThat(models.embedder()).isEmpty();
        assertThat(models.loadError().orElseThrow()).contains("vocab.txt is damaged");

        models.install(PretrainedModel.MEANING, ModelStore.from(TestModels.FOLDER), _ -> {});
        assertThat(models.embedder()).isPresent();
    }

    @Test
    void sentencesWithTheSameMeaningAreSimilar() {
        Embedder embedder = TestModels.models().embedder().orElseThrow();
        String sentence = "Can the same value appear twice?";

        assertThat(embedder.similarity(sentence, "Are there duplicate values?")).isGreaterThan(0.6);
        assertThat(embedder.similarity(sentence, "Lunch is at noon.")).isLessThan(0.2);
        assertThat(embedder.words("word ".repeat(500))).hasSize(126);
    }

    @Test
    void wordsAreSplitAsInTheModelsTraining() throws IOException {
        var tokenizer = new WordPiece(TestModels.models().folder().resolve("meaning/vocab.txt"));

        // [CLS] hello , em ##bed ##ding ##s [SEP]
        assertThat(tokenizer.tokens(WordPiece.words("Héllo,\tembeddings"), 128))
                .containsExactly(101, 7592, 1010, 7861, 8270, 4667, 2015, 102);
    }

    @Test
    @SuppressWarnings("restricted")
    void theLibraryIsToldNotToSendTelemetry() throws Throwable {
        Linker linker = Linker.nativeLinker();
        var unsetenv = FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.ADDRESS);
        var getenv = FunctionDescriptor.of(ValueLayout.ADDRESS, ValueLayout.ADDRESS);
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment name = arena.allocateFrom(Onnx.SWITCH);
            linker.downcallHandle(linker.defaultLookup().findOrThrow("unsetenv"), unsetenv)
                    .invoke(name);

            Onnx.environment();

            var value =
                    (MemorySegment) linker.downcallHandle(linker.defaultLookup().findOrThrow("getenv"), getenv)
                            .invoke(name);
            assertThat(value).isNotEqualTo(MemorySegment.NULL);
            assertThat(value.reinterpret(2).getString(0)).isEqualTo("1");
        }
    }
}
