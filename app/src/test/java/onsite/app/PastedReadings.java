package onsite.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import onsite.app.interview.reading.ScriptedReader;

/// Has a subject read by copy and paste, through its pages.
public record PastedReadings(ApiClient api) {
    /// @param subject such as `story/ID`
    public String request(String subject) throws Exception {
        String page = api.get("/read/" + subject).body();
        Matcher request = Pattern.compile("(?s)id=\"request\"[^>]*>(.*?)</pre>").matcher(page);
        assertThat(request.find()).as(page).isTrue();
        return request.group(1)
                .replace("&lt;", "<")
                .replace("&gt;", ">")
                .replace("&#34;", "\"")
                .replace("&#39;", "'")
                .replace("&amp;", "&");
    }

    public void read(String subject, ScriptedReader reader) throws Exception {
        HttpResponse<String> taken =
                api.form("/read/" + subject + "/reply", Map.of("reply", reader.reply(request(subject))));
        assertThat(taken.statusCode()).as(taken.body()).isEqualTo(303);
    }
}
