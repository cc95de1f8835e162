package onsite.app.platform.html;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import onsite.catalog.file.TextResource;

/// Inline SVG icons, from Lucide's WebJar. Each appears beside text, so it's hidden from screen readers.
public final class Icons {
    /// Keep the version equal to the one in this module's `pom.xml`.
    private static final String FOLDER = "/META-INF/resources/webjars/lucide-static/0.468.0/icons/";

    private static final String START_TAG = """
            <svg class="icon" aria-hidden="true" focusable="false" xmlns="http://www.w3.org/2000/svg" \
            viewBox="0 0 24 24" fill="none" stroke="currentColor" stroke-width="2" stroke-linecap="round" \
            stroke-linejoin="round">""";

    private static final Map<String, Html> READ = new ConcurrentHashMap<>();

    private Icons() {}

    /// @param name the icon's name in that version of Lucide
    public static Html of(String name) {
        return READ.computeIfAbsent(name, Icons::read);
    }

    private static Html read(String name) {
        String svg = TextResource.read(Icons.class, FOLDER + name + ".svg");
        String afterStartTag = svg.substring(svg.indexOf('>', svg.indexOf("<svg")) + 1);
        return new Html(START_TAG + afterStartTag.lines().map(String::strip).collect(Collectors.joining()));
    }
}
