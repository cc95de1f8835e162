package onsite.app.platform.command;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.submissions.LanguageLookup;
import onsite.app.platform.text.BadInputException;
import onsite.app.platform.text.TextFileDecoder;
import onsite.exercise.ExerciseId;
import onsite.exercise.Language;
import onsite.exercise.Submission;

/// A submitted source file.
///
/// @param bytes raw; not yet validated as text
public record SourceFile(Path path, ByteBuffer bytes) {
    private static final Pattern CODE_START =
            Pattern.compile("\\W*(?:@lc code=(?:start|begin)|leetcode submit region begin|@leet start).*");
    private static final Pattern CODE_END =
            Pattern.compile("\\W*(?:@lc code=end|leetcode submit region end|@leet end).*");

    /// @throws BadInputException when it is missing, too large or unreadable
    public static SourceFile read(Path path) {
        try {
            if (Files.isDirectory(path)) {
                throw new BadInputException(path + " is a folder. Name the file with your solution.");
            }
            long size = Files.size(path);
            if (size > Submission.SOURCE_BYTES_MAX) {
                throw new BadInputException(
                        "%s has %s bytes. The limit is %s.".formatted(path, size, Submission.SOURCE_BYTES_MAX));
            }
            return new SourceFile(path, ByteBuffer.wrap(Files.readAllBytes(path)));
        } catch (IOException e) {
            throw InputFile.unreadable(path, e);
        }
    }

    /// Wraps the file in a submission. A file name that is invalid, or doesn't match the language, is replaced by
    /// the language's default. Of a plugin's file, only the [#markedCode] is submitted.
    ///
    /// @throws BadInputException if the file is empty, binary or not UTF-8
    public Submission submission(ExerciseId exercise, Language language) {
        LanguageLookup.requireOffered(exercise, language, BadInputException::new);
        String given = String.valueOf(path.getFileName());
        boolean kept = Submission.isValidFileName(given) && given.endsWith("." + language.extension());
        String name = kept ? given : language.fileName();
        try {
            String text = markedCode(TextFileDecoder.utf8(bytes));
            return new Submission(exercise, language, new TreeMap<>(Map.of(name, text)), Optional.empty());
        } catch (CharacterCodingException e) {
            String is = isBinary() ? " is binary" : " isn't in UTF-8";
            throw new BadInputException(path + is + ". A submission must be text in UTF-8.", e);
        } catch (IllegalArgumentException e) {
            String message = String.valueOf(e.getMessage());
            throw new BadInputException(
                    message.startsWith(name)
                            ? given + message.substring(name.length()) + "."
                            : path + ": " + message + ".",
                    e);
        }
    }

    /// The code that a LeetCode plugin for VS Code, IntelliJ or Neovim would submit: all other lines become empty,
    /// so line numbers stay the same. Without a pair of markers, it's the whole text.
    public static String markedCode(String text) {
        var code = new StringBuilder();
        boolean isInside = false;
        boolean isMarked = false;
        for (String line : text.lines().toList()) {
            if (isInside && CODE_END.matcher(line).matches()) {
                isInside = false;
                isMarked = true;
            }
            code.append(isInside ? line : "").append('\n');
            isInside |= CODE_START.matcher(line).matches();
        }
        return isMarked ? code.toString() : text;
    }

    /// The text, with replacement characters for whatever isn't UTF-8.
    public String lenientText() {
        return StandardCharsets.UTF_8.decode(bytes.duplicate().rewind()).toString();
    }

    /// Whether the file contains control characters other than whitespace.
    private boolean isBinary() {
        for (int i = 0; i < bytes.limit(); i++) {
            int each = bytes.get(i);
            if (each >= 0 && each < ' ' && !Character.isWhitespace(each)) {
                return true;
            }
        }
        return false;
    }

    /// @param named the value of `--lang`, or empty
    public Language language(String named) {
        return language(path, named);
    }

    /// For an SQL exercise, a file of any name is SQL.
    public Language language(ExerciseId exercise, String named) {
        return exercise.is(ExerciseRegistry.SQL)
                ? LanguageLookup.named(exercise, named.isEmpty() ? Language.SQL.id() : named, BadInputException::new)
                : language(named);
    }

    public static Language language(Path path, String named) {
        if (!named.isEmpty()) {
            return LanguageLookup.named(named, BadInputException::new);
        }
        String name = String.valueOf(path.getFileName());
        if (name.endsWith(".sql")) {
            throw new BadInputException("Which SQL exercise is " + name + " for? Add --problem sql:SLUG.");
        }
        return LanguageLookup.ofFileName(name)
                .orElseThrow(() -> new BadInputException("Which language is " + name
                        + "? Rename it to end in .java, .py, .go, .cpp, .js or .ts, or add --lang."));
    }
}
