package onsite.app.career.stories;

import java.util.Map;
import java.util.TreeSet;
import onsite.career.story.Story;
import onsite.career.story.StorySection;

/// A good story, shown to candidates who haven't written one yet.
final class ExampleStory {
    static final Story STORY = new Story(
            "The invoice nobody got",
            Map.of(
                    StorySection.SITUATION,
                    "I worked at a company that sends invoices for small shops. One Monday, a"
                            + " florist called: her customers hadn’t received a single invoice"
                            + " since Friday.",
                    StorySection.TASK,
                    "I had switched our email service on Friday, so it was probably my fault, and mine to fix.",
                    StorySection.ACTION,
                    "First I checked whether she was the only one, and found 60 shops with an"
                            + " apostrophe in their name. My change had broken those. I rolled"
                            + " it back within ten minutes. Then I emailed all 60 shops, told"
                            + " them what had happened, and asked if I should resend their"
                            + " invoices, because some had already sent them by hand. Finally,"
                            + " I added a test with the strangest shop names I could find in"
                            + " our database.",
                    StorySection.RESULT,
                    "By noon, 1,900 invoices had gone out. Not one of the 60 shops left us,"
                            + " and the test has caught two more bugs since."),
            "",
            new TreeSet<>());

    private ExampleStory() {}
}
