package onsite.app.leetcode;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.context.AppContext;
import onsite.app.store.PersonId;
import onsite.app.submissions.SharedProgramRunner;
import onsite.app.terminal.BadInputException;
import onsite.app.web.PageLayout.Section;
import onsite.app.web.RequestBody;
import onsite.app.web.RequestIdentity;
import onsite.app.web.Routes;
import org.slf4j.LoggerFactory;

/// The page that previews and imports a history. It queues one of a person's solutions at a time, so a submission from
/// an editor waits for at most one of theirs. `running` is a concurrent map with each person's latest import.
public record HistoryImportPages(AppContext app, SharedProgramRunner runner, Map<PersonId, Progress> running)
        implements Routes {
    public record Progress(int judged, int total, List<String> refused, boolean active) {}

    public record View(Optional<HistoryImport> preview, Optional<Progress> progress, String complaint) {}

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get("/import/leetcode", context -> show(context, Optional.empty(), ""));
        routes.post("/import/leetcode", context -> {
            try {
                show(context, post(context, RequestIdentity.of(context).inGroup()), "");
            } catch (BadInputException | InvalidPathException e) {
                show(context.status(422), Optional.empty(), String.valueOf(e.getMessage()));
            }
        });
    }

    private void show(Context context, Optional<HistoryImport> preview, String complaint) {
        var view =
                new View(preview, Optional.ofNullable(running.get(app.people().apply(context))), complaint);
        app.show(context, "leetcode/history", "Bring your LeetCode history", Section.NONE, view);
    }

    /// The body has `files`, a `path` or a `list`, and a `date`. Returns the preview, unless it's `confirmed`.
    private Optional<HistoryImport> post(Context context, boolean inGroup) {
        var body = RequestBody.json(context, 20_000_000);
        var parser = new SolveParser(app.catalog(), app.installed(), app.now().atZone(app.zone()));
        Map<String, String> files = new HashMap<>();
        body.path("files").forEachEntry((name, text) -> files.put(name, text.asText()));
        parser.addFiles(files, Map.of());
        body.path("list").asText().lines().forEach(parser::addLine);
        String path = body.path("path").asText().strip();
        if (!path.isEmpty() && inGroup) {
            throw new BadInputException("A group's server can't read your folders. Upload the folder instead.");
        } else if (!path.isEmpty()) {
            Path home = Path.of(System.getProperty("user.home"));
            SolutionFolderReader.read(home.resolve(path.replaceFirst("^~/", "")), parser);
        }
        var user = app.user(context);
        var known = user.practice().now();
        var found = new HistoryImport(parser, body.path("date").asText(), user.journal(), known);
        if (!body.path("confirmed").asBoolean()) {
            return Optional.of(found);
        } else if (!found.toJudge.isEmpty() && !inGroup && !runner.mayRun()) {
            throw SharedProgramRunner.refusal();
        }
        running.compute(user.person(), (_, earlier) -> {
            if (earlier != null && earlier.active()) {
                throw new BadInputException("Onsite is still judging your last import. Try again when it's done.");
            }
            found.add();
            return new Progress(0, found.toJudge.size(), List.of(), !found.toJudge.isEmpty());
        });
        Thread.ofPlatform().daemon().name("importing").start(() -> judge(found, user.person()));
        return Optional.empty();
    }

    private void judge(HistoryImport found, PersonId person) {
        HistoryImport.Submitter submitter = (code, at) -> {
            var id = app.store().submissions().acceptImported(person, code, at);
            app.store().submissions().find(id).ifPresent(app.submissions()::judge);
            return app.submissions().await(id).orElseThrow(InterruptedException::new);
        };
        List<String> refused = new ArrayList<>();
        int judged = 0;
        try {
            for (var solve : found.toJudge) {
                found.judge(solve, submitter).ifPresent(refused::add);
                running.put(person, new Progress(++judged, found.toJudge.size(), List.copyOf(refused), true));
            }
        } catch (InterruptedException | RuntimeException e) {
            LoggerFactory.getLogger(HistoryImportPages.class).warn("an import stopped early: {}", e.toString());
        } finally {
            running.put(person, new Progress(judged, found.toJudge.size(), refused, false));
        }
    }
}
