package onsite.app.study.importpreview;

import java.time.Instant;
import java.util.List;

/// An input that Onsite has read. Nothing changes before [#add].
public interface PendingImport {
    ImportPreview preview();

    /// @return what happened, in sentences
    List<String> add(Instant now);
}
