package onsite.app.platform.web;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.util.function.Supplier;
import onsite.app.platform.text.Refusals;

/// Serves scripts, styles and icons.
public record AssetPages(Supplier<Assets> latest) implements Routes {

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get("/assets/{hash}/<path>", this::file, RouteAccess.ANYONE);
        routes.get("/favicon.ico", context -> context.redirect(latest.get().url("mark.svg")), RouteAccess.ANYONE);
    }

    private void file(Context context) {
        Assets assets = latest.get();
        String tag = '"' + assets.hash() + '"';
        boolean current = context.pathParam("hash").equals(assets.hash());
        Assets.Asset asset = assets.find(context.pathParam("path"))
                .orElseThrow(() -> Refusals.notFound("Not found", "There is no file at " + context.path() + "."));
        // For a stale hash, serve the current file, but don't let it be cached.
        context.header("Cache-Control", current ? "public, max-age=31536000, immutable" : "no-store");
        context.header("ETag", tag);
        if (current && tag.equals(context.header("If-None-Match"))) {
            context.status(304);
            return;
        }
        context.contentType(asset.contentType()).result(asset.open());
    }
}
