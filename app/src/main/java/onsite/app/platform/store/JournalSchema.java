package onsite.app.platform.store;

import java.util.List;
import java.util.ServiceLoader;
import onsite.app.platform.store.erasure.Erasable;
import onsite.app.platform.store.erasure.Tombstones;
import onsite.app.platform.store.export.ImportEntryMerger;

/// What the features tell the store about their entries, so that it can export, import and erase a whole journal.
public interface JournalSchema {
    /// The wiring provides it as a service, since the store can't depend on the features.
    JournalSchema INSTALLED = ServiceLoader.load(JournalSchema.class, JournalSchema.class.getClassLoader())
            .findFirst()
            .orElseThrow();

    List<JournalEntryKind<?>> kinds();

    /// How a type of thing goes to the Trash, and comes back.
    Tombstones tombstones(Erasable.Type type);

    /// The things that changed both in a journal and in an imported file, although no two of their entries clash.
    List<ImportEntryMerger.Conflict> forks(List<EntryRow> journal, List<EntryRow> file);
}
