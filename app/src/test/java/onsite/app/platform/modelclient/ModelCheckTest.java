package onsite.app.platform.modelclient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import onsite.app.platform.modelclient.LanguageModelClient.Unavailable;
import onsite.app.platform.store.Store;
import onsite.app.platform.text.RecordJson;
import onsite.debrief.GradingCheck;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class ModelCheckTest {
    private static final Instant NOW = Instant.parse("2026-12-10T08:00:00Z");

    @TempDir
    private Path home;

    private ChatServer server;
    private Store store;
    private LanguageModelSettings settings;

    @BeforeEach
    void start() throws IOException {
        server = new ChatServer();
        server.passCheck();
        store = Store.open(home.resolve("onsite.db"));
        settings = new LanguageModelSettings(home);
        use("tiny");
    }

    @AfterEach
    void stop() {
        server.close();
        store.close();
    }

    private void use(String model) {
        settings.use(new LlmEndpoint(URI.create(server.address()), model, ""));
    }

    /// As after a restart on that day.
    private ModelAccess onDay(int day) {
        Clock clock = Clock.fixed(NOW.plus(Duration.ofDays(day)), ZoneOffset.UTC);
        return new LanguageModels(settings, store, clock).of(store.journal().person());
    }

    private static boolean canGrade(ModelAccess access) throws Unavailable {
        return access.canGrade(access.client("").orElseThrow());
    }

    @Test
    void theFirstGradeCostsOneRequestAndThePassLastsThirtyDays() throws Exception {
        assertThat(onDay(0).hasPassed()).isFalse();
        assertThat(canGrade(onDay(0))).isTrue();
        assertThat(canGrade(onDay(29))).isTrue();
        assertThat(onDay(29).hasPassed()).isTrue();
        assertThat(server.checks()).hasSize(1);
        assertThat(server.requests()).isEmpty();

        assertThat(onDay(30).hasPassed()).isFalse();
        use("other");
        assertThat(onDay(0).hasPassed()).isFalse();
    }

    @Test
    void aPassInAnotherVersionOfTheCheckDoesNotCount() {
        ModelAccess access = onDay(0);
        var old = new ModelChecks.Result(GradingCheck.version() + 1, NOW, true);
        access.models()
                .store()
                .values()
                .setState("check " + access.server().orElseThrow().modelDigest(), RecordJson.write(old));

        assertThat(access.hasPassed()).isFalse();
    }

    @Test
    void aModelThatAlwaysSaysYesFailsForGoodButStillAdvises() throws Exception {
        server.failCheck();
        assertThat(canGrade(onDay(0))).isFalse();

        server.passCheck();
        ModelAccess access = onDay(1);
        access.models().checkIfNew();
        assertThat(canGrade(access)).isFalse();
        assertThat(server.checks()).hasSize(1);
        assertThat(access.client("")).isPresent();
        assertThat(access.interviewer("")).isEmpty();
        assertThat(access.hasPassed()).isFalse();
    }

    @Test
    void aGradeWaitsForTheRunningCheck() throws Exception {
        var arrived = new CountDownLatch(1);
        var release = new CountDownLatch(1);
        server.answerCheck(request -> {
            arrived.countDown();
            release.await();
            return ChatServer.saying(CheckAnswers.correct(request.text()));
        });
        ModelAccess access = onDay(0);
        access.models().checkIfNew();
        arrived.await();
        var grade = new FutureTask<>(() -> canGrade(access));
        Thread.startVirtualThread(grade);
        access.models().checkIfNew();
        assertThat(access.hasPassed()).isFalse();
        release.countDown();

        assertThat(grade.get()).isTrue();
        assertThat(server.checks()).hasSize(1);
    }

    @Test
    void aServerThatDoesNotReplyLeavesNoResult() throws Exception {
        ModelAccess access = onDay(0);
        server.answerCheck(_ -> new ChatServer.Response(401, "{}"));
        assertThatThrownBy(() -> canGrade(access))
                .isInstanceOf(Unavailable.class)
                .hasMessageContaining("needs a key");

        server.passCheck();
        assertThat(canGrade(access)).isTrue();
    }

    @Test
    void aRemoteModelIsOnlyCheckedAfterAYes() throws Exception {
        use("large-cloud");
        ModelAccess access = onDay(0);
        access.models().checkIfNew();
        assertThatThrownBy(() -> canGrade(access)).hasMessageContaining("until you allow that");
        assertThat(server.checks()).isEmpty();

        access.models().allow(access.server().orElseThrow().serverDigest());
        assertThat(canGrade(access)).isTrue();
    }

    @Test
    void aMemberNeverStartsTheCheck() throws Exception {
        settings = LanguageModelSettings.ofGroup(home);
        Files.createDirectories(home.resolve("group"));
        use("tiny");
        ModelAccess member = onDay(0);
        member.answer(settings.get().orElseThrow().server().serverDigest(), true);

        assertThat(canGrade(member)).isFalse();
        assertThat(server.checks()).isEmpty();
    }

    @Test
    void aYesFromBeforeEarlierDebriefsWereSentDoesNotCount() {
        ModelAccess access = onDay(0);
        LlmEndpoint model = access.server().orElseThrow();
        access.models().store().setFeedbackConsent(access.person(), model.serverDigest(), NOW);
        assertThat(access.automaticSince()).isEmpty();

        access.startAutomatic(model, NOW);
        assertThat(access.automaticSince()).contains(NOW);
    }
}
