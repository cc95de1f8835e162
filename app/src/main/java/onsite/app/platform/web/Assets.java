package onsite.app.platform.web;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.app.platform.html.Html;
import onsite.app.platform.text.Json;
import onsite.catalog.file.Sha256Builder;

/// Scripts, styles and the editor's modules, served under content-hashed URLs so that browsers can cache them forever.
///
/// The modules come in jars, as npm published them; each jar declares its import name in `META-INF/importmap.json`.
public final class Assets {
    private static final String OWN = "onsite/static/";
    private static final String JARS = "META-INF/resources";

    /// The folder of the library that typesets formulas.
    public static final String KATEX = "webjars/katex/0.18.11/dist/";

    private static final Pattern KATEX_FILE =
            Pattern.compile(Pattern.quote(KATEX) + "(katex\\.min\\.(js|css)|fonts/[-\\w]+\\.woff2)");

    /// The shared parts come first, so that the others can adapt them.
    private static final List<String> STYLES = List.of(
            "onsite.css",
            "lists.css",
            "days.css",
            "editor.css",
            "labs.css",
            "sql.css",
            "interviews.css",
            "together.css",
            "whiteboard.css",
            "design.css",
            "incident.css",
            "assisted.css",
            "speaking.css",
            "teaching.css",
            "lesson.css",
            "tutor.css",
            "career.css",
            "people.css");

    /// Paths in the static folder. A jar has no folder to list, so `AssetsTest` checks that this list is complete.
    private static final List<String> SCRIPTS = List.of(
            "aloud.js",
            "assisted.js",
            "breathing.js",
            "drafts.js",
            "early.js",
            "editor.js",
            "files.js",
            "heard.js",
            "highlight.js",
            "importing.js",
            "incident.js",
            "interview.js",
            "judging.js",
            "list.js",
            "live.js",
            "microphone.js",
            "page.js",
            "panes.js",
            "pasting.js",
            "pattern.js",
            "recorder.js",
            "rehearse.js",
            "resume.js",
            "review.js",
            "reviewing.js",
            "search.js",
            "session.js",
            "shared-round.js",
            "speaking.js",
            "story.js",
            "submission.js",
            "submitting.js",
            "system.js",
            "together.js",
            "versions.js",
            "workbench.js",
            "debugger/debugger.js",
            "debugger/step-buttons.js",
            "debugger/step-charts.js",
            "debugger/step-collections.js",
            "debugger/step-dom.js",
            "debugger/step-graph-layout.js",
            "debugger/step-graphs.js",
            "debugger/step-indexes.js",
            "debugger/step-lists.js",
            "debugger/step-marks.js",
            "debugger/step-nodes.js",
            "debugger/step-call-tree.js",
            "debugger/step-calls.js",
            "debugger/step-cells.js",
            "debugger/step-recording.js",
            "debugger/watch.js",
            "debugger/step-replay.js",
            "debugger/step-scene.js",
            "debugger/step-solution.js",
            "debugger/step-trees.js",
            "debugger/step-values.js",
            "debugger/step-view.js",
            "debugger/step-words.js",
            "debugger/stepping.js",
            "drafts/form-draft.js",
            "drafts/page-draft.js",
            "editor/checks.js",
            "editor/completion.js",
            "editor/definitions.js",
            "editor/form-editor.js",
            "editor/inference.js",
            "editor/marks.js",
            "editor/modes.js",
            "editor/names.js",
            "editor/outline.js",
            "editor/preferences.js",
            "editor/run-queue.js",
            "editor/source-text.js",
            "editor/sql.js",
            "editor/typing.js",
            "editor/vim.js",
            "group/roster.js",
            "group/signed-out.js",
            "incident/shop-line.js",
            "pictures/picture-graphs.js",
            "pictures/picture-scenes.js",
            "pictures/pictures.js",
            "room/leaving.js",
            "room/model-offer.js",
            "room/own-tests.js",
            "room/room.js",
            "room/talk.js",
            "shared/dom.js",
            "shared/field-sizing.js",
            "shared/file-text.js",
            "shared/journal-storage.js",
            "shared/requests.js",
            "study/formulas.js",
            "study/lesson.js",
            "study/own-list.js",
            "tutor/tutor.js",
            "voice/choose-voice.js",
            "voice/echo-gate.js",
            "voice/hands-free.js",
            "voice/own-names.js",
            "voice/pronounce.js",
            "whiteboard/board-clipboard.js",
            "whiteboard/board-commands.js",
            "whiteboard/board-dom.js",
            "whiteboard/board-drafts.js",
            "whiteboard/board-edits.js",
            "whiteboard/board-export.js",
            "whiteboard/board-field.js",
            "whiteboard/board-geometry.js",
            "whiteboard/board-gestures.js",
            "whiteboard/board-history.js",
            "whiteboard/board-import-text.js",
            "whiteboard/board-import.js",
            "whiteboard/board-inspector.js",
            "whiteboard/board-keys.js",
            "design/room.js",
            "design/walk.js",
            "whiteboard/board-page.js",
            "whiteboard/board-pointer.js",
            "whiteboard/board-route.js",
            "whiteboard/board-scene.js",
            "whiteboard/board-shortcut.js",
            "whiteboard/board-state.js",
            "whiteboard/board-sync.js",
            "whiteboard/board-viewport.js",
            "whiteboard/shared-board.js",
            "whiteboard/whiteboard.js");

    private static final List<String> FILES = Stream.of(
                    STYLES, SCRIPTS, List.of("debugger.css", "pictures.css", "mark.svg"))
            .flatMap(List::stream)
            .toList();
    private static final Map<String, String> TYPES = Map.of(
            "js",
            "text/javascript; charset=utf-8",
            "css",
            "text/css; charset=utf-8",
            "woff2",
            "font/woff2",
            "svg",
            "image/svg+xml");

    /// The jars that submissions in Node use. They declare import names, too, but no page may load them.
    private static final Set<String> NODE_ONLY = Set.of("sucrase", "ts-interface-checker");

    /// The modules that `modes.js` imports when a page first shows their language, and those of `vim.js`.
    private static final Set<String> ON_DEMAND = Set.of(
            "@codemirror/lang-cpp",
            "@lezer/cpp",
            "@codemirror/lang-javascript",
            "@lezer/javascript",
            "@codemirror/lang-sql",
            "@replit/codemirror-vim",
            "@replit/codemirror-vim-core");

    private final SortedMap<String, String> modules;
    private final String hash;

    /// @param resource its path on the class path
    public record Asset(String resource, String contentType) {
        public InputStream open() {
            InputStream in = Assets.class.getClassLoader().getResourceAsStream(resource);
            if (in == null) {
                throw new IllegalStateException(resource + " is not on the class path");
            }
            return in;
        }
    }

    private Assets(SortedMap<String, String> modules) {
        this.modules = Collections.unmodifiableSortedMap(modules);
        this.hash = hash(modules);
    }

    /// Reads the import maps on the class path and hashes the files.
    public static Assets load() {
        SortedMap<String, String> modules = new TreeMap<>();
        try {
            for (URL map : Collections.list(Assets.class.getClassLoader().getResources("META-INF/importmap.json"))) {
                try (InputStream in = map.openStream()) {
                    JsonNode imports = Json.MAPPER.readTree(in).path("imports");
                    imports.properties()
                            .forEach(entry ->
                                    modules.put(entry.getKey(), entry.getValue().asText()));
                }
            }
            modules.keySet().removeIf(name -> NODE_ONLY.contains(name.replace("/", "")));
            return new Assets(modules);
        } catch (IOException e) {
            throw new UncheckedIOException("the import maps can't be read", e);
        }
    }

    /// Recomputes the hash, in case a file was edited.
    Assets hashedAgain() {
        return new Assets(modules);
    }

    private static String hash(SortedMap<String, String> modules) {
        try {
            MessageDigest digest = Sha256Builder.newDigest();
            // A jar's paths include its version, so hashing its import map is enough.
            digest.update(modules.toString().getBytes(StandardCharsets.UTF_8));
            for (String file : FILES) {
                try (InputStream in = new Asset(OWN + file, "").open()) {
                    digest.update(in.readAllBytes());
                }
            }
            return HexFormat.of().formatHex(digest.digest(), 0, 8);
        } catch (IOException e) {
            throw new UncheckedIOException("the pages' own files can't be read", e);
        }
    }

    public String hash() {
        return hash;
    }

    /// The address of one of our own files, such as `editor/vim.js`, or of a library's file.
    public String url(String file) {
        if (!FILES.contains(file) && !isInJar(file)) {
            throw new IllegalArgumentException(file + " is not among the files that are served");
        }
        return hashedUrl(file);
    }

    private String hashedUrl(String path) {
        return "/assets/" + hash + "/" + path;
    }

    public List<String> styleUrls() {
        return STYLES.stream().map(this::url).toList();
    }

    /// The URLs of the modules that every editor needs, for preloading.
    public List<String> moduleUrls() {
        return modules.entrySet().stream()
                .filter(entry -> !entry.getKey().endsWith("/") && !ON_DEMAND.contains(entry.getKey()))
                .map(entry -> hashedUrl(entry.getValue().substring(1)))
                .toList();
    }

    /// The text of the page's import map.
    public Html importMap() {
        ObjectNode imports = JsonNodeFactory.instance.objectNode();
        modules.forEach((name, path) -> {
            if (!name.endsWith("/")) {
                imports.put(name, hashedUrl(path.substring(1)));
            }
        });
        return new Html(
                JsonNodeFactory.instance.objectNode().set("imports", imports).toString());
    }

    /// @param path the part after the hash in URLs from [#url(String)] and [#importMap()]
    public Optional<Asset> find(String path) {
        boolean inJar = isInJar(path);
        if (!inJar && !FILES.contains(path)) {
            return Optional.empty();
        }
        String resource = (inJar ? JARS + "/" : OWN) + path;
        if (Assets.class.getClassLoader().getResource(resource) == null) {
            return Optional.empty();
        }
        String type = TYPES.get(path.substring(path.lastIndexOf('.') + 1));
        return Optional.of(new Asset(resource, type == null ? "text/plain" : type));
    }

    private boolean isInJar(String path) {
        boolean module = path.endsWith(".js")
                && !path.contains("..")
                && modules.values().stream()
                        .anyMatch(folder -> folder.endsWith("/") && ("/" + path).startsWith(folder));
        return module || KATEX_FILE.matcher(path).matches();
    }
}
