package onsite.app.platform.web;

import gg.jte.CodeResolver;
import gg.jte.ContentType;
import gg.jte.TemplateEngine;
import gg.jte.TemplateException;
import gg.jte.output.StringOutput;
import io.javalin.http.Context;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import onsite.app.platform.html.FoldedTabs;
import onsite.app.platform.html.Html;
import onsite.app.platform.html.NotePanel;
import onsite.app.platform.html.TutorLink;
import onsite.app.platform.store.StoreException;

/// Renders the templates, which link to the scripts and styles.
public final class Templates {
    private final TemplateEngine engine;
    private final Supplier<Assets> assets;
    private final Supplier<SandboxStatus> protection;

    private Templates(TemplateEngine engine, Supplier<Assets> assets, Supplier<SandboxStatus> protection) {
        this.engine = engine;
        this.assets = assets;
        this.protection = protection;
    }

    /// Uses the templates compiled at build time.
    ///
    /// @param protection checked for each page
    public static Templates precompiled(Assets assets, Supplier<SandboxStatus> protection) {
        return new Templates(TemplateEngine.createPrecompiled(ContentType.Html), () -> assets, protection);
    }

    /// Recompiles a template when it changes, and rehashes scripts and styles on each request.
    ///
    /// @param source the folder of the templates
    /// @param classes the output folder for compiled templates
    public static Templates inDevelopment(Path source, Path classes, Supplier<SandboxStatus> protection) {
        TemplateEngine engine = TemplateEngine.create(new SourceFolder(source), classes, ContentType.Html);
        engine.setTrimControlStructures(true);
        // The systems' jar holds sources to read, which javac would compile into the current folder.
        engine.setCompileArgs("-implicit:none");
        return new Templates(engine, Assets.load()::hashedAgain, protection);
    }

    /// jte has the same, but in the jar of its compiler, which only development needs.
    private record SourceFolder(Path folder) implements CodeResolver {
        @Override
        public String resolve(String name) {
            try {
                return Files.readString(folder.resolve(name));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public long getLastModified(String name) {
            return folder.resolve(name).toFile().lastModified();
        }
    }

    public SandboxStatus protection() {
        return protection.get();
    }

    public Assets assets() {
        return assets.get();
    }

    /// @param template its package and name, such as `study/plan/today`
    public void show(Context context, String template, String title, PageLayout.Section section, Object view) {
        show(context, template, title, section, view, () -> new FoldedTabs(List.of(), Set.of()));
    }

    /// @param kinds the tabs under Practice
    public void show(
            Context context,
            String template,
            String title,
            PageLayout.Section section,
            Object view,
            Supplier<FoldedTabs> kinds) {
        String query = context.queryParam("q");
        var chrome = new PageLayout(
                title,
                context.path(),
                section,
                query == null ? "" : query,
                assets.get(),
                RequestGuard.nonce(context),
                protection.get(),
                kinds,
                RequestIdentity.of(context),
                PageJournal.of(context),
                NotePanel.of(context),
                TutorLink.of(context),
                name -> PageDraft.of(context, name),
                Paging.of(context));
        render(context, template, Map.of("chrome", chrome, "view", view));
    }

    /// Renders a template without a page around it.
    ///
    /// @param template its package and name, such as `platform/report/result`
    public void render(Context context, String template, Map<String, Object> parameters) {
        // Browsers may store a page, but must revalidate it.
        context.header("Cache-Control", RequestIdentity.of(context).inGroup() ? "private, no-cache" : "no-cache")
                .contentType("text/html; charset=utf-8")
                .result(text(template, parameters));
    }

    /// Renders a template whose only parameter is `view`, as a part of another page.
    public Html part(String template, Object view) {
        return new Html(text(template, Map.of("view", view)));
    }

    /// Renders a template to a string.
    public String text(String template, Map<String, Object> parameters) {
        var output = new StringOutput();
        try {
            engine.render(template + ".jte", parameters, output);
        } catch (TemplateException e) {
            // Some parts of a page load as it renders. An outage then still gets its own status and message.
            throw e.getCause() instanceof StoreException outage ? outage : e;
        }
        return output.toString();
    }
}
