package onsite.localmodels.models;

import ai.onnxruntime.OrtException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Installs and locates models in a folder, each in its own subfolder. Thread-safe.
///
/// A file is renamed into place only after its checksum is verified, so an interrupted installation leaves nothing that
/// looks like a model.
public final class ModelStore {
    private static final int BUFFER_BYTES = 1 << 16;

    /// Supplies a model's files.
    @FunctionalInterface
    public interface Source {
        InputStream open(PretrainedModel model, PretrainedModel.File file) throws ModelException;
    }

    private final Path folder;
    private @Nullable Embedder embedder;
    private volatile String loadError = "";

    /// Doesn't touch the folder, which needn't exist.
    public ModelStore(Path folder) {
        this.folder = folder;
    }

    public Path folder() {
        return folder;
    }

    /// The model's folder, if all its files are there.
    public Optional<Path> find(PretrainedModel model) {
        boolean whole = model.files().stream()
                .allMatch(file -> path(model, file).toFile().length() == file.bytes());
        return whole ? Optional.of(folder.resolve(model.id())) : Optional.empty();
    }

    /// Loads the embedding model on first use, which takes half a second. Empty if it isn't installed or failed to
    /// load; see [#loadError].
    public synchronized Optional<Embedder> embedder() {
        if (embedder == null && loadError.isEmpty()) {
            find(PretrainedModel.MEANING).ifPresent(this::load);
        }
        return Optional.ofNullable(embedder);
    }

    /// The reason why the installed embedding model failed to load, if it did.
    public Optional<String> loadError() {
        return Optional.of(loadError).filter(why -> !why.isEmpty());
    }

    private void load(Path meaning) {
        try {
            for (PretrainedModel.File file : PretrainedModel.MEANING.files()) {
                if (!isIntact(path(PretrainedModel.MEANING, file), file)) {
                    loadError = path(PretrainedModel.MEANING, file) + " is damaged, so fetch the models again.";
                    return;
                }
            }
            embedder = new Embedder(meaning);
        } catch (IOException | OrtException | LinkageError e) {
            loadError = "The model doesn't run on this computer: " + e.getMessage();
        }
    }

    /// Copies the files that are missing or damaged.
    ///
    /// @param progress receives the number of bytes just copied or skipped
    public void install(PretrainedModel model, Source source, LongConsumer progress) throws ModelException {
        for (PretrainedModel.File file : model.files()) {
            try {
                if (isIntact(path(model, file), file)) {
                    progress.accept(file.bytes());
                } else {
                    install(model, file, source, progress);
                }
            } catch (IOException e) {
                throw new ModelException("Onsite can't write to " + folder + ".", e);
            }
        }
        if (model == PretrainedModel.MEANING) {
            loadError = "";
        }
    }

    private void install(PretrainedModel model, PretrainedModel.File file, Source source, LongConsumer progress)
            throws IOException, ModelException {
        Path target = path(model, file);
        Files.createDirectories(target.getParent());
        Path part = target.resolveSibling(target.getFileName() + ".part");
        try {
            try (InputStream in = source.open(model, file);
                    OutputStream out = Files.newOutputStream(part)) {
                copy(file, in, out, progress);
            }
            if (!isIntact(part, file)) {
                throw new ModelException(name(file) + " has the wrong checksum, so Onsite didn't install it.");
            }
            Files.move(part, target, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(part);
        }
    }

    /// Stops as soon as there are too many bytes.
    private static void copy(PretrainedModel.File file, InputStream in, OutputStream out, LongConsumer progress)
            throws IOException, ModelException {
        byte[] buffer = new byte[BUFFER_BYTES];
        long copied = 0;
        while (copied <= file.bytes()) {
            int length;
            try {
                length = in.read(buffer);
            } catch (IOException e) {
                throw new ModelException("The transfer of " + name(file) + " was interrupted, so try again.", e);
            }
            if (length < 0) {
                break;
            }
            out.write(buffer, 0, length);
            copied += length;
            progress.accept(length);
        }
        if (copied < file.bytes()) {
            throw new ModelException(name(file) + " is incomplete, so Onsite didn't install it.");
        }
    }

    /// A source that reads a local folder, laid out like that of [ModelStore] or by Hugging Face repository name.
    public static Source from(Path other) {
        return (model, file) -> {
            if (!Files.isDirectory(other)) {
                throw new ModelException("There's no folder at " + other + ".");
            }
            String repository = file.repository();
            Path found = Stream.of(model.id(), repository, repository.replaceFirst(".*/", ""))
                    .map(name -> other.resolve(name).resolve(file.path()))
                    .filter(Files::isRegularFile)
                    .findFirst()
                    .orElseThrow(() ->
                            new ModelException("%s doesn't contain %s/%s.".formatted(other, model.id(), file.path())));
            try {
                return Files.newInputStream(found);
            } catch (IOException e) {
                throw new ModelException("Onsite can't read " + found + ".", e);
            }
        };
    }

    private Path path(PretrainedModel model, PretrainedModel.File file) {
        return folder.resolve(model.id()).resolve(file.path());
    }

    private static String name(PretrainedModel.File file) {
        return file.repository() + "/" + file.path();
    }

    private static boolean isIntact(Path path, PretrainedModel.File file) throws IOException {
        if (path.toFile().length() != file.bytes()) {
            return false;
        }
        try (var in = new DigestInputStream(Files.newInputStream(path), MessageDigest.getInstance("SHA-256"))) {
            in.transferTo(OutputStream.nullOutputStream());
            return HexFormat.of().formatHex(in.getMessageDigest().digest()).equals(file.sha256());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every JDK has SHA-256.", e);
        }
    }
}
