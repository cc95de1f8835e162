package onsite.app.platform.text;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Optional;

/// A file size limit for an import.
///
/// @param megabytes of a million bytes
/// @param kind of file, such as `an Anki package`
/// @param advice what to do about a larger one, as a sentence
public record SizeLimit(int megabytes, String kind, String advice) {
    public long bytes() {
        return megabytes * 1_000_000L;
    }

    /// Such as `5 MB` or `2 GB`.
    public String words() {
        return megabytes % 1000 == 0 ? megabytes / 1000 + " GB" : megabytes + " MB";
    }

    /// @param name the file name, for the error message
    public String refusal(String name) {
        return "%s is larger than %s, the limit for %s. %s".formatted(name, words(), kind, advice);
    }

    /// @return whether everything fit; if not, it stops reading just past the limit
    public boolean copy(InputStream in, OutputStream out) throws IOException {
        var buffer = new byte[1 << 16];
        long left = bytes();
        for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
            left -= read;
            if (left < 0) {
                return false;
            }
            out.write(buffer, 0, read);
        }
        return true;
    }

    /// Empty if there's too much.
    public Optional<String> readText(InputStream in) throws IOException {
        var bytes = new ByteArrayOutputStream();
        return copy(in, bytes) ? Optional.of(TextFileDecoder.decode(bytes.toByteArray())) : Optional.empty();
    }
}
