package onsite.labs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Objects;
import onsite.exercise.JudgingListener;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.labs.program.LabProcess;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.CompletedRequest;
import onsite.labs.world.DiskEvent;
import onsite.labs.world.Fault;
import onsite.labs.world.SimulatedRun;
import onsite.labs.world.Story;
import onsite.runner.ExecutionSlot;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/// The same disk in each language. `put` uses all of it, `remove` overfills it, and `get` reads.
@Tag("slow")
class StoreDriversTest {
    private static final Lab LAB = Objects.requireNonNull(Fixture.LABS.labs().get(new Slug("power-failure")));

    private static final String JAVA = """
            class Store {
                World w; Disk d;
                Store(World world) { w = world; d = world.disk(); }
                void put(String client, String key, String value) {
                    d.append("b", "0123"); d.writeAt("b", 2, "xy"); d.writeAt("b", 6, "z");
                    boolean first = d.tryAppend("a", "123"), second = d.tryAppend("c", "12");
                    d.delete("a");
                    boolean third = d.tryAppend("a", "12");
                    d.sync();
                    w.reply(client, List.of(first, second, third, d.size("b"), d.files()));
                }
                void get(String client, String key) { w.reply(client, d.readAt("b", 1, 99) + d.readAt("b", 50, 1)); }
                void remove(String client, String key) { d.append("a", "123"); }
            }
            """;
    private static final String PYTHON = """
            class Store:
                def __init__(self, world): self.w, self.d = world, world.disk
                def put(self, client, key, value):
                    d = self.d
                    d.append("b", "0123"); d.write_at("b", 2, "xy"); d.write_at("b", 6, "z")
                    first, second = d.try_append("a", "123"), d.try_append("c", "12")
                    d.delete("a")
                    third = d.try_append("a", "12")
                    d.sync()
                    self.w.reply(client, [first, second, third, d.size("b"), d.files()])
                def get(self, client, key): self.w.reply(client, self.d.read_at("b", 1, 99) + self.d.read_at("b", 50, 1))
                def remove(self, client, key): self.d.append("a", "123")
            """;
    private static final String GO = """
            type Store struct { w *World; d Disk }
            func NewStore(world *World) *Store { return &Store{world, world.Disk} }
            func (s *Store) Put(client, key, value string) {
                d := s.d
                d.Append("b", "0123"); d.WriteAt("b", 2, "xy"); d.WriteAt("b", 6, "z")
                first, second := d.TryAppend("a", "123"), d.TryAppend("c", "12")
                d.Delete("a")
                third := d.TryAppend("a", "12")
                d.Sync()
                s.w.Reply(client, []any{first, second, third, d.Size("b"), d.Files()})
            }
            func (s *Store) Get(client, key string) { s.w.Reply(client, s.d.ReadAt("b", 1, 99) + s.d.ReadAt("b", 50, 1)) }
            func (s *Store) Remove(client, key string) { s.d.Append("a", "123") }
            """;

    @Tag("long")
    @ParameterizedTest
    @FieldSource("onsite.exercise.Language#CORE")
    void filesChangeInPlaceFillTheDiskAndCountWhatIsRead(Language language) throws Exception {
        String code = switch (language) {
            case JAVA -> JAVA;
            case PYTHON -> PYTHON;
            case GO -> GO;
            default -> throw language.notCore();
        };
        var story = new Story(
                1,
                1,
                List.of(
                        ClientRequest.of(10, 1, "n1", "put", "k", "v"),
                        ClientRequest.of(30, 1, "n1", "get", "k"),
                        ClientRequest.of(40, 1, "n1", ClientRequest.RESTART),
                        ClientRequest.of(40, 1, "n1", "get", "k"),
                        ClientRequest.of(50, 1, "n1", "remove", "k")),
                List.of(Fault.of(Fault.Kind.FULL_DISK, 1, 99, 11, "n1")),
                List.of());
        SimulatedRun run = SimulatedRun.of(LAB.stages().getLast().rules(), story);

        try (ExecutionSlot slot = Fixture.programRunner().acquire(JudgingListener.NONE);
                LabProcess program = LabProcess.of(slot, LAB.source(language, code))) {
            program.play(List.of(run).iterator(), _ -> {});
        }

        assertThat(run.answers())
                .filteredOn(CompletedRequest::isOk)
                .extracting(CompletedRequest::result)
                .containsExactly(List.of(true, false, true, 7L, List.of("a", "b")), "1xy  z", "1xy  z");
        assertThat(run.diskUses())
                .filteredOn(it -> it.kind() == DiskEvent.Kind.READ)
                .extracting(DiskEvent::bytes)
                .containsExactly(2, 6, 6);
        assertThat(run.mistake().orElseThrow().sentence())
                .matches("n1 stops at line 1[234]: the disk is full\\. Use .* and go on\\.");
    }
}
