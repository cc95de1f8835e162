package onsite.app.platform.files;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import onsite.app.platform.text.BadInputException;
import onsite.app.platform.text.SizeLimit;
import onsite.app.platform.text.TextFileDecoder;

/// Reads a PDF, DOCX or text file. Each paragraph or bullet of the first two becomes one line.
public final class Documents {

    public static final SizeLimit SIZE = new SizeLimit(20, "a document", "Paste its text instead.");
    public static final String LIMITS = "up to 20 MB, and 50 pages for a PDF";

    static final int PAGES_MAX = 50;
    static final int CHARACTERS_MAX = 300_000;

    private static final int SAMPLE_BYTES = 1 << 16;

    /// The name of a zip's entry starts at byte 30 of its header.
    private static final Pattern WORD_ENTRY = Pattern.compile("(?s)PK\3\4.{26}word/");

    private Documents() {}

    /// Whether it's a PDF or DOCX file. Peeks at the stream without consuming it.
    public static boolean recognizes(BufferedInputStream in) throws IOException {
        in.mark(SAMPLE_BYTES);
        byte[] start = in.readNBytes(SAMPLE_BYTES);
        in.reset();
        return switch (Signature.of(start)) {
            case PDF -> true;
            case ZIP ->
                WORD_ENTRY
                        .matcher(new String(start, StandardCharsets.ISO_8859_1))
                        .find();
            case COMPOUND, OTHER -> false;
        };
    }

    /// @throws BadInputException see [#read]
    public static FileText readFrom(InputStream in) throws IOException {
        var file = new ByteArrayOutputStream();
        if (!SIZE.copy(in, file)) {
            throw new BadInputException(SIZE.refusal("This file"));
        }
        return read(file.toByteArray());
    }

    /// @throws BadInputException if the file has no text, or is damaged, encrypted or past a limit
    public static FileText read(byte[] file) {
        FileText read = switch (Signature.of(file)) {
            case PDF -> ConverterProcess.run(Converter.Format.PDF, file, "");
            case ZIP -> ConverterProcess.run(Converter.Format.DOCX, file, "");
            case COMPOUND ->
                throw new BadInputException("This file has a password, or is in Word's old DOC format."
                        + " Save it as DOCX or PDF, without a password.");
            case OTHER -> plain(file);
        };
        if (read.text().isBlank()) {
            throw new BadInputException(
                    "This file has no text. If it's a scan or a picture, paste or type the text instead.");
        }
        requireLength(read.text().length());
        return read;
    }

    private static FileText plain(byte[] file) {
        String text = TextFileDecoder.decode(file);
        if (text.contains("\0") || text.startsWith("{\\rtf")) {
            throw new BadInputException("This isn't a PDF, DOCX or text file. Save it as one, or paste its text.");
        }
        return FileText.of(text);
    }

    static void requireLength(int characters) {
        if (characters > CHARACTERS_MAX) {
            throw new BadInputException(
                    "This file has more than 300,000 characters, the limit for a document. Paste a part of it.");
        }
    }
}
