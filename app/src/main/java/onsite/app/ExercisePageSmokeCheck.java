package onsite.app;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.admin.authoring.ExercisePageChecker;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.Lesson;
import onsite.app.platform.registry.LessonCatalog;
import onsite.app.platform.text.BadInputException;
import onsite.catalog.snapshot.LoadedContent;
import onsite.exercise.ExerciseId;
import org.slf4j.LoggerFactory;

/// Requests exercise pages, and those that lessons link to, from a temporary server with an empty data folder, which it
/// deletes afterward.
record ExercisePageSmokeCheck(CommandContext context) implements ExercisePageChecker {

    @Override
    public Map<ExerciseId, String> mistakes(List<ExerciseId> exercises) throws InterruptedException {
        // The server would log the content's mistakes, which the check lists itself.
        var log = (Logger) LoggerFactory.getLogger(Server.class);
        Level usual = log.getLevel();
        log.setLevel(Level.ERROR);
        try {
            Path home = Files.createTempDirectory("onsite-pages");
            try (Server server = Server.start(in(home), 0);
                    HttpClient client = HttpClient.newHttpClient()) {
                return mistakes(exercises, server, client);
            } finally {
                delete(home);
            }
        } catch (IOException e) {
            throw new BadInputException("The pages can't be opened: " + e.getMessage() + ".", e);
        } finally {
            log.setLevel(usual);
        }
    }

    private CommandContext in(Path home) {
        Map<String, String> environment = new HashMap<>(context.environment());
        environment.put("ONSITE_HOME", home.toString());
        return new CommandContext(
                context.terminal(),
                environment,
                context.userHome(),
                context.content(),
                context.snapshot(),
                context.clock(),
                context.features());
    }

    private Map<ExerciseId, String> mistakes(List<ExerciseId> exercises, Server server, HttpClient client)
            throws IOException, InterruptedException {
        var mistakes = new HashMap<ExerciseId, String>();
        Optional<LessonCatalog> lessons = exercises.stream().anyMatch(id -> id.is(Lesson.KIND) || id.is(Lesson.WORKED))
                ? Optional.of(LessonCatalog.of(LoadedContent.read(context.content())))
                : Optional.empty();
        for (ExerciseId exercise : exercises) {
            String page = ExerciseRegistry.address(exercise);
            List<String> addresses = new ArrayList<>(List.of(page));
            lessons.flatMap(all -> all.find(exercise)).ifPresent(lesson -> addresses.addAll(lesson.links()));
            for (String address : addresses) {
                var request = HttpRequest.newBuilder(URI.create(server.address() + address))
                        .header("Accept", "text/html")
                        .header("Authorization", server.token().authorization())
                        .build();
                int status = client.send(request, BodyHandlers.discarding()).statusCode();
                if (status >= 400 || status != 200 && address.equals(page)) {
                    String what = address.equals(page) ? "Its page " : "Its link to ";
                    mistakes.putIfAbsent(exercise, what + address + " fails with status " + status + ".");
                }
            }
        }
        return mistakes;
    }

    /// Best effort: the server's judge may still be starting up and writing to the folder.
    private static void delete(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                var _ = file.toFile().delete();
            }
        } catch (UncheckedIOException e) {
            // A file disappeared during the walk. The rest stays in the temporary folder.
        }
    }
}
