package onsite.app.platform.command;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import onsite.app.platform.files.Spreadsheets;
import onsite.app.platform.text.BadInputException;
import onsite.app.platform.text.SizeLimit;

/// Reads a file that a command was given. It may be a pipe.
public final class InputFile {
    private InputFile() {}

    /// @throws BadInputException if it's missing, unreadable or too large
    public static byte[] read(Path file, SizeLimit limit) {
        try (InputStream in = Files.newInputStream(file)) {
            var bytes = new ByteArrayOutputStream();
            if (!limit.copy(in, bytes)) {
                throw new BadInputException(limit.refusal(file.toString()));
            }
            return bytes.toByteArray();
        } catch (IOException e) {
            throw unreadable(file, e);
        }
    }

    /// The stream itself, or its table if it's a spreadsheet. Prints which sheets that leaves out.
    ///
    /// @param sheet its name; empty for the largest
    public static BufferedInputStream withTableAsText(InputStream in, Path file, String sheet, PrintStream err)
            throws IOException {
        return Spreadsheets.asText(new BufferedInputStream(in), file.toString(), sheet, table -> {
            if (!table.note().isEmpty()) {
                err.println(table.noteForTerminal());
            }
        });
    }

    public static BadInputException unreadable(Path file, IOException e) {
        return new BadInputException(
                e instanceof NoSuchFileException
                        ? "There is no file " + file + "."
                        : file + " can't be read: " + e.getMessage() + ".",
                e);
    }
}
