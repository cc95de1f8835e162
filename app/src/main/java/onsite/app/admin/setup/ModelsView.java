package onsite.app.admin.setup;

import java.util.List;
import onsite.localmodels.models.ModelStore;
import onsite.localmodels.models.PretrainedModel;

/// The local models, and their installation progress.
///
/// @param hub the name of the download server
/// @param bytesDone while it's running
/// @param failure why the last installation failed, or why a model doesn't run; may be empty
public record ModelsView(List<Row> rows, String hub, boolean running, long bytesDone, String failure) {

    /// @param about what it does, or what's missing without it
    public record Row(String name, boolean installed, long bytes, String about) {
        static Row of(PretrainedModel model, ModelStore models) {
            boolean there = models.find(model).isPresent()
                    && (model != PretrainedModel.MEANING || models.loadError().isEmpty());
            return switch (model) {
                case MEANING ->
                    new Row(
                            "Meaning",
                            there,
                            model.bytes(),
                            there
                                    ? "The interviewer and search understand your own words."
                                    : "Without it, the interviewer and search only match keywords.");
                case HEARING ->
                    new Row(
                            "Hearing",
                            there,
                            model.bytes(),
                            there
                                    ? "Your debrief can show what you said out loud."
                                    : "Without it, Onsite can't transcribe what you say.");
            };
        }

        public String state() {
            return installed ? "Installed" : "Not installed, " + megabytes(bytes);
        }
    }

    public ModelsView {
        rows = List.copyOf(rows);
    }

    public boolean complete() {
        return rows.stream().allMatch(Row::installed);
    }

    public long bytes() {
        return rows.stream().mapToLong(Row::bytes).sum();
    }

    public String missing() {
        return megabytes(rows.stream()
                .filter(row -> !row.installed())
                .mapToLong(Row::bytes)
                .sum());
    }

    static String megabytes(long bytes) {
        return Math.round(bytes / 1e6) + " MB";
    }
}
