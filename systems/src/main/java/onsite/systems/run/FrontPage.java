package onsite.systems.run;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.javalin.http.Handler;

/// A system's landing page: the request of its [ExampleRequest], to edit and send.
public final class FrontPage {
    private FrontPage() {}

    /// @param slug such as `url-shortener`
    public static Handler of(String slug) {
        return http -> {
            SystemGuide guide = SystemGuide.find(slug).orElseThrow();
            ExampleRequest example = guide.example();
            var facts = new ObjectMapper()
                    .createObjectNode()
                    .put("intro", example.intro())
                    .put("next", example.next())
                    .putPOJO("requests", example.requests());
            http.html(SystemGuide.source("onsite.systems.run.front.html")
                    .orElseThrow()
                    .replace("NAME", guide.name())
                    .replace("FACTS", facts.toString().replace("<", "\\u003c")));
        };
    }
}
