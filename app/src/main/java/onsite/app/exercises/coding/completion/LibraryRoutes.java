package onsite.app.exercises.coding.completion;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.javalin.config.RoutesConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import onsite.app.platform.submissions.RequestParameterResolver;
import onsite.app.platform.web.JsonResponses;
import onsite.app.platform.web.Routes;
import onsite.catalog.file.TextResource;
import onsite.exercise.Language;
import onsite.runner.language.Toolchain;
import onsite.runner.sandbox.ExecutableFinder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Serves a language's [members][LibraryMember] as `{OWNER: {NAME: {"detail": …, "returns": …}}}`. A table is made when
/// it's first asked for, and is empty if the language isn't installed.
public final class LibraryRoutes implements Routes {
    private static final Logger log = LoggerFactory.getLogger(LibraryRoutes.class);

    private final Function<Language, Toolchain> toolchains;
    private final Map<Language, CompletableFuture<ObjectNode>> tables = new ConcurrentHashMap<>();

    public LibraryRoutes(Function<Language, Toolchain> toolchains) {
        this.toolchains = toolchains;
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get("/api/v1/library/{language}", context -> {
            Language language = RequestParameterResolver.language(context.pathParam("language"));
            Optional<Path> home = toolchains.apply(language).home();
            CompletableFuture<ObjectNode> table = tables.computeIfAbsent(
                    language,
                    _ -> CompletableFuture.supplyAsync(
                            () -> table(language, home),
                            task -> Thread.ofPlatform().daemon().start(task)));
            JsonResponses.send(context, table.join());
        });
    }

    private static ObjectNode table(Language language, Optional<Path> home) {
        ObjectNode table = JsonResponses.object();
        if (home.isEmpty()) {
            return table;
        }
        ProvidedNames.of(language).forEach(name -> add(table, name));
        try {
            members(language, home.get()).forEach(member -> add(table, member));
        } catch (IOException e) {
            log.warn("the editor can't suggest members in {}: {}", language.label(), e.toString());
        }
        return table;
    }

    /// Of several overloads, the first one stays.
    private static void add(ObjectNode table, LibraryMember member) {
        ObjectNode owner = table.withObjectProperty(member.owner());
        if (!owner.has(member.name())) {
            owner.putObject(member.name()).put("detail", member.detail()).put("returns", member.returns());
        }
    }

    private static List<LibraryMember> members(Language language, Path home) throws IOException {
        return switch (language) {
            case JAVA -> JavaLibrary.members();
            case GO -> GoLibrary.members(home);
            case CPP -> CppLibrary.members(home);
            case PYTHON -> printedBy(home.toString(), "-I", "-S", "-c", script("members.py"));
            case JAVASCRIPT, TYPESCRIPT -> printedBy(home.toString(), "-e", script("members.js"));
            case SQL -> List.of();
        };
    }

    private static String script(String name) {
        return TextResource.read(LibraryRoutes.class, name);
    }

    /// @param command prints a line for each member, with tabs between its parts
    private static List<LibraryMember> printedBy(String... command) throws IOException {
        return ExecutableFinder.outputOf(List.of(command))
                .orElseThrow(() -> new IOException(command[0] + " failed"))
                .lines()
                .map(line -> line.split("\t", -1))
                .filter(parts -> parts.length == 4)
                .map(parts -> new LibraryMember(parts[0], parts[1], parts[2], parts[3]))
                .toList();
    }
}
