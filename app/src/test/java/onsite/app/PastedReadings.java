package onsite.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpResponse;
import java.util.Map;
import onsite.app.interview.feedback.ScriptedReader;
import org.jsoup.Jsoup;
import org.jsoup.select.Elements;

/// Has a subject read by copy and paste, through its pages.
public record PastedReadings(ApiClient api) {
    /// @param subject such as `story/ID`
    public String request(String subject) throws Exception {
        HttpResponse<String> response = api.get("/read/" + subject);
        while (response.statusCode() == 303) {
            response =
                    api.get(URI.create(response.headers().firstValue("Location").orElseThrow())
                            .getPath());
        }
        String page = response.body();
        Elements request = Jsoup.parse(page).select("pre#request");
        assertThat(request).as(page).hasSize(1);
        return request.getFirst().wholeText();
    }

    public void read(String subject, ScriptedReader reader) throws Exception {
        HttpResponse<String> taken =
                api.form("/read/" + subject + "/reply", Map.of("reply", reader.reply(request(subject))));
        assertThat(taken.statusCode()).as(taken.body()).isEqualTo(303);
    }
}
