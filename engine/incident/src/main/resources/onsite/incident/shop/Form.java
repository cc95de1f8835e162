package shop;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.StringJoiner;

/// The fields of requests and of answers between services, such as `order=7&cents=450`.
public final class Form {
    private Form() {}

    public static String encode(Map<String, ?> fields) {
        var form = new StringJoiner("&");
        fields.forEach((name, value) ->
                form.add(name + "=" + URLEncoder.encode(value.toString(), StandardCharsets.UTF_8)));
        return form.toString();
    }

    public static Map<String, String> decode(String form) {
        var fields = new HashMap<String, String>();
        for (String field : form.split("&")) {
            int equals = field.indexOf('=');
            if (equals > 0) {
                fields.put(
                        field.substring(0, equals),
                        URLDecoder.decode(field.substring(equals + 1), StandardCharsets.UTF_8));
            }
        }
        return fields;
    }
}
