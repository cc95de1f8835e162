package onsite.app.platform.web;

import io.javalin.http.Context;
import java.util.function.Function;
import onsite.app.platform.files.FileText;
import onsite.app.platform.text.BadInputException;
import onsite.app.platform.text.Json;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.text.SizeLimit;

/// Replies to `shared/file-text.js`, which sends a file and puts its text into a field. Stores nothing.
public final class FileUpload {

    private FileUpload() {}

    public static void sendText(Context context, SizeLimit limit, Function<byte[], FileText> reader) {
        byte[] file = RequestBody.bytes(context, (int) limit.bytes());
        try {
            JsonResponses.send(context, Json.MAPPER.valueToTree(reader.apply(file)));
        } catch (BadInputException e) {
            throw Refusals.invalid("Unreadable file", String.valueOf(e.getMessage()));
        }
    }
}
