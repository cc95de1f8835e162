package onsite.systemdesign.drawing;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DrawingAnnotationsTest {
    @Test
    void whatTheWhiteboardFillsInIsNotTheCandidatesWords() {
        String text =
                "components: {Kafka: {product: kafka}, Events: {product: sqs}, Cron: {kind: scheduler, every: 1m}}";
        assertThat(new DrawingAnnotations(text).all()).isEmpty();
        assertThat(new DrawingAnnotations(new PartSettings(true).set(text, "Kafka", "topics", "orders")).aboutData())
                .isEqualTo("Kafka, topics: orders");
    }
}
