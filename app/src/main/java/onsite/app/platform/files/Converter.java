package onsite.app.platform.files;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.xml.stream.XMLStreamException;
import onsite.app.platform.text.BadInputException;

/// The program that [ConverterProcess] runs. It reads a sheet's name, a zero byte and the file. It writes either a
/// refusal, or the fields of a [FileText] with zero bytes between them. Any other failure means a damaged file.
final class Converter {

    enum Format {
        PDF("Export it again, or paste its text."),
        DOCX("Save it again, or paste its text."),
        XLSX("Save the sheet that you need as CSV.");

        final String advice;

        Format(String advice) {
            this.advice = advice;
        }

        String damaged() {
            return "This file is damaged or incomplete. " + advice;
        }
    }

    private Converter() {}

    static void main(String[] args) throws IOException, XMLStreamException {
        // Ends this process even if its parent was killed.
        CompletableFuture.delayedExecutor(2 * ConverterProcess.TIME_MAX.toSeconds(), TimeUnit.SECONDS)
                .execute(() -> Runtime.getRuntime().halt(1));
        PrintStream out = System.out;
        System.setOut(System.err);
        String sheet = readName(System.in);
        byte[] file = System.in.readAllBytes();
        String reply;
        try {
            reply = write(
                    switch (Format.valueOf(args[0])) {
                        case PDF -> PdfReader.read(file);
                        case DOCX -> DocxReader.read(file);
                        case XLSX -> XlsxReader.read(file, sheet);
                    });
        } catch (BadInputException e) {
            reply = String.valueOf(e.getMessage());
        }
        out.write(reply.getBytes(StandardCharsets.UTF_8));
        out.flush();
    }

    private static String readName(InputStream in) throws IOException {
        var name = new ByteArrayOutputStream();
        for (int next = in.read(); next > 0; next = in.read()) {
            name.write(next);
        }
        return name.toString(StandardCharsets.UTF_8);
    }

    private static String write(FileText read) {
        return Stream.concat(Stream.of(read.text(), read.note()), read.sheets().stream())
                .map(field -> field.replace("\0", ""))
                .collect(Collectors.joining("\0"));
    }

    /// @throws BadInputException if the reply is a refusal
    static FileText parse(String reply) {
        List<String> fields = List.of(reply.split("\0", -1));
        if (fields.size() == 1) {
            throw new BadInputException(reply);
        }
        return new FileText(fields.get(0), fields.get(1), fields.subList(2, fields.size()));
    }
}
