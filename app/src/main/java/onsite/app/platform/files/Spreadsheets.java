package onsite.app.platform.files;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import onsite.app.platform.text.BadInputException;
import onsite.app.platform.text.SizeLimit;

/// Turns an XLSX file into a table with tabs, like the one that a spreadsheet puts on the clipboard.
public final class Spreadsheets {

    public static final SizeLimit SIZE = new SizeLimit(20, "an XLSX file", "Save the sheet that you need as CSV.");
    public static final String LIMITS = "up to 20 MB, 100,000 rows and 200 columns";
    public static final String SHEET_OPTION = "the sheet of an XLSX file to read (default: the largest)";

    /// The name of a zip's first entry starts at byte 30.
    private static final Pattern OFFICE_ENTRY =
            Pattern.compile("(?s).{30}(\\[Content_Types]|_rels/|docProps/|customXml/|xl/|word/|mimetype)");

    private Spreadsheets() {}

    /// Replaces a spreadsheet by its table, and passes anything else through, such as CSV or an Anki package.
    ///
    /// @param sheet its name; empty for the largest
    /// @param onConverted gets the result if this was a spreadsheet
    /// @throws BadInputException if the spreadsheet is empty, damaged, encrypted or past a limit
    public static BufferedInputStream asText(
            BufferedInputStream in, String fileName, String sheet, Consumer<FileText> onConverted) throws IOException {
        if (!recognizes(in, fileName)) {
            return in;
        }
        var file = new ByteArrayOutputStream();
        if (!SIZE.copy(in, file)) {
            throw new BadInputException(SIZE.refusal("This file"));
        }
        FileText table = read(file.toByteArray(), sheet);
        onConverted.accept(table);
        return new BufferedInputStream(new ByteArrayInputStream(table.text().getBytes(StandardCharsets.UTF_8)));
    }

    /// Whether it's an Office file, and not another zip. Peeks at the stream without consuming it.
    public static boolean recognizes(BufferedInputStream in, String name) throws IOException {
        in.mark(Signature.BYTES);
        byte[] start = in.readNBytes(Signature.BYTES);
        in.reset();
        return switch (Signature.of(start)) {
            case ZIP ->
                name.matches("(?is).*\\.xls[xm]")
                        || OFFICE_ENTRY.matcher(Signature.start(start)).lookingAt();
            case COMPOUND -> true;
            case PDF, OTHER -> false;
        };
    }

    /// @param sheet its name; empty for the largest
    /// @throws BadInputException if the file is empty, damaged, encrypted or past a limit
    public static FileText read(byte[] file, String sheet) {
        return switch (Signature.of(file)) {
            case ZIP -> ConverterProcess.run(Converter.Format.XLSX, file, sheet);
            case COMPOUND ->
                throw new BadInputException("This file has a password, or is in an old Office format such as XLS."
                        + " Save it as XLSX or CSV, without a password.");
            case PDF, OTHER -> throw new BadInputException(XlsxReader.NOT_XLSX);
        };
    }
}
