package onsite.systemdesign.drawing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DiagramEditorTest {
    private static final String FEED = """
            # a small feed
            load: {rate: 900/s}
            entry: api
            components:
              api: # stateless
                servers: 10
                service: exponential 10ms
                calls: [{to: cache}, {to: db, write: true}]
              cache: {servers: 1, service: constant 0.2ms, hits: 0.9, misses: [{to: db}]}
              db: {servers: 4, service: exponential 5ms}
            """;

    @Test
    void startsWithNothing() {
        DiagramEditor.Added balancer =
                DiagramEditor.add("", PaletteComponent.LOAD_BALANCER, Optional.empty(), "", true);
        DiagramEditor.Added service = DiagramEditor.add(
                balancer.text(), PaletteComponent.SERVICE, Optional.of(balancer.name()), "click", true);
        assertThat(service.text()).isEqualTo("""
                        components:
                          balancer:
                            kind: balancer
                            calls: [{to: service, for: click}]
                          service:
                            kind: service
                        entry: balancer
                        """);
    }

    @Test
    void changesACallThatIsOnlyAName() {
        String text = DiagramEditor.setCall(FEED.replace("{to: cache}", "cache"), "api", "cache", "for", "feed, post");
        assertThat(text).contains("calls: [{to: cache, for: [feed, post]}, {to: db, write: true}]");
        assertThat(DiagramEditor.setCall(text, "api", "cache", "for", "")).isEqualTo(FEED);
    }

    @Test
    void machinesReplaceServers() {
        assertThat(new PartSettings(false).set(FEED, "db", "machines", "2"))
                .contains("db: {service: exponential 5ms, machines: 2}");
    }

    @Test
    void keepsWhatItDoesNotTouch() {
        assertThat(new PartSettings(false).set(FEED, "db", "servers", "8"))
                .isEqualTo(FEED.replace("db: {servers: 4", "db: {servers: 8"));
    }

    @Test
    void connectsAndDisconnects() {
        String without = DiagramEditor.connect(FEED, "api", "db", false);
        assertThat(without).contains("calls: [{to: cache}]");
        assertThat(DiagramEditor.connect(without, "api", "db", false)).contains("[{to: cache}, {to: db}]");
        assertThat(DiagramEditor.connect(FEED, "cache", "db", false)).doesNotContain("misses");
    }

    @Test
    void renamesEveryReference() {
        String renamed = DiagramEditor.rename(FEED, "db", "posts");
        assertThat(renamed).doesNotContain("db").contains("misses: [{to: posts}]");
        assertThat(DiagramEditor.rename(FEED, "api", "feed")).contains("entry: feed");
        assertThatThrownBy(() -> DiagramEditor.rename(FEED, "db", "cache"))
                .hasMessage("There's already a component called cache.");
        assertThatThrownBy(() -> DiagramEditor.rename(FEED, "db", "@clients")).hasMessageStartingWith("Use a name");
    }

    @Test
    void removesEveryCallToWhatIsGone() {
        assertThat(DiagramEditor.remove(FEED, "db")).doesNotContain("db").doesNotContain("misses");
        assertThat(DiagramShapeExtractor.names(DiagramEditor.remove(FEED, "db")))
                .containsExactly("api", "cache");
    }

    @Test
    void brokenTextIsNotLost() {
        assertThatThrownBy(() -> DiagramEditor.remove("components: [", "db"))
                .hasMessage("Fix the YAML before you continue drawing.");
        assertThatThrownBy(() -> DiagramEditor.remove("- a", "db"))
                .hasMessage("Fix the YAML before you continue drawing.");
    }

    @Test
    void aCallMovesEarlierWithItsSettings() {
        String text = "components: {api: {calls: [a, b, {to: c, for: pay}]}, a: {}, b: {}, c: {}}";

        assertThat(DiagramEditor.earlier(text, "api", "c")).containsIgnoringWhitespaces("[a, {to: c, for: pay}, b]");
        assertThat(DiagramEditor.earlier(text, "api", "a")).containsIgnoringWhitespaces("[a, b, {to: c, for: pay}]");
    }

    @Test
    void sizingKeepsTheEntriesOfRequestTypes() {
        String text = FEED + "requests: {read: {rate: 5/s, entry: cache}, post: {rate: 1/s}}";
        String sized = DiagramEditor.sized(text, Map.of("db", 2));
        assertThat(DiagramShapeExtractor.entries(sized)).hasSize(2).isEqualTo(DiagramShapeExtractor.entries(text));
        assertThat(sized).doesNotContain("rate", "post");
        assertThat(DiagramEditor.sized(FEED, Map.of())).doesNotContain("requests");
    }

    @Test
    void copiesKeepOnlyTheCallsBetweenThem() {
        String pasted = DiagramCopier.paste(FEED, FEED, Map.of("api", "API 2", "db", "DB 2"));
        assertThat(pasted).startsWith(FEED).contains("calls: [{to: DB 2, write: true}]", "DB 2: {servers: 4");
    }
}
