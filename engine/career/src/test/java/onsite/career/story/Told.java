package onsite.career.story;

import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/// Stories as different people tell them, with the beginning of each advice that they need.
@SuppressWarnings("ImmutableEnumChecker") // records copy their lists
enum Told {
    STALE_PRICES(
            "I worked on pricing at an online grocery. Two days before Thanksgiving, carts started showing"
                    + " yesterday's prices, and customers were calling.",
            "I was on call, so it was mine to fix. I couldn't just turn off the cache: the database would"
                    + " have gone down.",
            "I compared cached prices with the database and saw that only sale items were wrong. The nightly"
                    + " import updated the database but never cleared the cache. We gave every price a"
                    + " version number, so an old price could never replace a new one. We tried it in one"
                    + " store, and by noon we had it in all 40. Later I added a check that compares 1,000"
                    + " random prices every minute.",
            "Carts showed the right prices again, and the calls stopped.",
            "Who is “we”",
            "Can you add a number"),
    WORDS_FOR_NUMBERS(
            "Our mobile app downloaded the whole catalog each time it started, which took forever on trains.",
            "My manager asked me to find out why people uninstalled it.",
            "I rode the train to work for a week with the app open and wrote down every wait. Then I changed"
                    + " the app so that it asks only for what changed since the last start. The server team"
                    + " worried about more requests, so I measured them on a copy of last Monday's traffic and"
                    + " showed them that most answers were empty.",
            "The app now starts in under a second, and uninstalls fell by half."),
    SHORT_AND_DRY(
            "Nightly backups failed silently. We found out when a customer needed one.",
            "I owned storage.",
            "I restored the customer's data from a replica first. Then I wrote a job that restores a random"
                    + " backup into an empty database every morning and compares row counts with production. It"
                    + " pages whoever is on call. I also told every customer whose backups were missing, before"
                    + " they could find out on their own.",
            "Restores have worked every single day since, for 14 months."),
    TWO_PEOPLE(
            "A teammate and I disagreed about who should own the shared login library. It had no tests, and"
                    + " both our teams kept breaking it.",
            "Somebody had to take it over, and I was the one who had broken it last.",
            "I asked her to lunch and said that I had been unfair in my review. It turned out that she didn't"
                    + " want the library at all; she wanted it to stop breaking her releases. She and I listed"
                    + " every caller. We wrote a test for each one, and we split the rest of the work. I took"
                    + " the token code because I knew it best.",
            "The next 20 releases went out without a login bug, and she later asked me to review her design."),
    LEAD_WHO_DELEGATES(
            "I led five engineers who built the new billing system. Two months in, the company moved our launch"
                    + " forward by three weeks.",
            "I had to decide what we would leave out, and tell finance.",
            "I listed every feature with the number of customers who would miss it in the first month. I cut"
                    + " gift cards and partial refunds. I asked Omar to own the migration, because he wanted to"
                    + " lead something, and met him every morning. I showed finance the list and what each item"
                    + " would cost them by hand. They disagreed about refunds, so I kept those in. We shipped on"
                    + " the new date.",
            "We billed 12,000 customers on the first day with 3 complaints. Gift cards followed in May."),
    HISTORICAL_PRESENT(
            "So it's Black Friday, and our queue is growing faster than the workers can empty it.",
            "I'm the only backend engineer who's awake.",
            "I look at the slowest jobs and see that they all resize the same kind of image. I pause those, so"
                    + " that orders go through. Then I look at the code and find that it decodes each image once"
                    + " for every size. I change it to decode once, test it on a hundred images, and turn the"
                    + " jobs back on, ten percent at a time.",
            "The queue is empty by six in the morning, and no order arrives late."),
    WITH_QUOTES(
            "A hospital asked us to delete a patient's record completely. Our system only marked records as"
                    + " deleted.",
            "I was the engineer they called, and my answer was going to be no.",
            "I told them, “We can't do that today, and I don't want to promise it.” Then I asked what they"
                    + " needed it for. A patient had moved, and their law required proof. I wrote a small tool"
                    + " that overwrites the fields that identify somebody and prints a signed report. I asked"
                    + " our lawyer to read the report before they did. “We shipped it too early,” she said about"
                    + " the first version, and I fixed the wording.",
            "The hospital got its proof in four days, and nine others have used the tool."),
    MISTAKE(
            "Last spring I deleted a table in production. I thought that I was connected to the test system.",
            "It was my mistake, and I was the one who knew exactly what was gone.",
            "I said so in the team channel within a minute, because others were starting to debug. I stopped"
                    + " the writers, restored the table from the last snapshot, and replayed the changes since"
                    + " then from the log. In the afternoon I changed the prompt of the production shell to red"
                    + " and took away my own right to drop tables. I wrote up what had happened, with my name"
                    + " on it.",
            "Customers noticed eleven minutes of errors. Nobody has dropped a table since."),
    NOT_A_NATIVE_SPEAKER(
            "In my last company we were having a monolith, and the tests needed very long time.",
            "I was responsible for make the tests faster.",
            "First I have measured which tests are slow. I saw that most of them start the database again and"
                    + " again. I made one database for all tests, and each test gets a own schema. Some tests"
                    + " were failing because they depended on each other, so I repaired them one by one. I"
                    + " explained it to my colleagues in a short presentation.",
            "Before it was 45 minutes, after it was 8 minutes."),
    SOMEBODY_GREW(
            "A new graduate on my team hadn't merged anything in a month. Others had started to work around her.",
            "I wasn't her manager, but I sat next to her.",
            "I asked what she was working on and noticed that she rewrote everything before anyone could see"
                    + " it. I suggested that she show me something unfinished every day at four. I showed her my"
                    + " own drafts, including the bad ones. After two weeks, I stopped coming and let her ask."
                    + " When she was ready, I suggested to our manager that she lead the next migration.",
            "She went from no merges to about five a week, and she leads the team today."),
    RESEARCHER(
            "Our search returned results that nobody clicked on. There were many theories about why.",
            "I was given one sprint to find out, without any definition of success.",
            "I picked 200 searches at random and judged the results by hand, which took me two days. Most of"
                    + " the bad ones contained a brand name. I wrote down my assumption, that we should match"
                    + " brands first, and a result that would prove me wrong. I then built the smallest version"
                    + " that could run beside the old search and compared the clicks.",
            "Clicks on the first result rose from 31% to 44%. We kept it."),
    LITTLE_MONEY(
            "We were three people with a product and almost no money left.",
            "I had to keep our servers under $200 a month.",
            "I turned off everything we didn't need at night. We had two databases, and I moved the smaller one"
                    + " into the bigger one. Then I found that most of our bill was for logs that nobody had"
                    + " ever read, so I kept only the errors and set an alarm in case it happened again.",
            "Our bill dropped from $610 to $140, and stayed there until we found investors."),
    DISAGREED(
            "My manager wanted to rewrite our scheduler, and I thought that we should repair it.",
            "I would have led either project, so I had to tell him before it started.",
            "I asked him for half an hour and brought one page: what we would gain, and what we would lose. He"
                    + " still said no. I told him that I disagreed and that I'd do it his way. We started the"
                    + " rewrite the next day. I wrote down what would tell us if it wasn't working, and when"
                    + " that happened, I showed it to him without saying that I'd told him so.",
            "We went back to the old scheduler, and I repaired it in a week."),
    NEW_COUNTRIES(
            "Our sign-up page worked in Germany, and nobody knew why it failed everywhere else.",
            "I was the only engineer who worked on it.",
            "I collected the numbers from sales and saw that people left at the address. We launched in Spain"
                    + " first, because I could call customers there. I called ten of them each week and changed"
                    + " the page after every call. We added Italy after that, and I had to change almost"
                    + " nothing.",
            "In both countries, every third visitor signs up now. It used to be one in twenty."),
    TEAM_TELLS_IT(
            "Our deployment took four hours and needed three people. Everyone hated it.",
            "The team had to automate it before the end of the quarter.",
            "We wrote down every step. Then we built a pipeline for the first half of them and tested it on"
                    + " the staging system. We found out that most of the time was spent on waiting for a manual"
                    + " approval, and we replaced it with a check. Finally, we moved all services to the new"
                    + " pipeline.",
            "A deployment takes 12 minutes now, and anyone can start it.",
            "Who is “we”"),
    ALL_BACKGROUND(
            "I worked at a company that makes software for dentists. It was founded by two brothers, and it had"
                    + " about 90 employees in three offices. The product had started as a desktop program, and"
                    + " then it was moved to the web, but the database was still the old one, with the old"
                    + " names for everything. There were also several versions of the calendar, because every"
                    + " large customer had asked for changes.",
            "I was supposed to merge the calendars.",
            "I compared the versions and wrote a new one with settings for the differences.",
            "All 400 practices moved to it within half a year.",
            "Make this the longest part"),
    NO_NUMBER(
            "Our API returned an error whenever a name had an accent in it.",
            "I had just joined and wanted to fix something useful.",
            "I reproduced it with my own name and followed the request through every service. One of them"
                    + " assumed a different encoding. I fixed that line, and then searched for others like it and"
                    + " found two more. I added a test that sends names from many languages through the whole"
                    + " system. I also showed the team how to read the raw bytes of a request.",
            "People could finally register with their real names, and support thanked us.",
            "Can you add a number"),
    TOO_BRIEF(
            "The site was slow.",
            "I had to fix it.",
            "I added an index and a cache.",
            "It got 5 times faster.",
            "Add detail"),
    VERSIONS_ARE_NO_RESULT(
            "We were still on a Java version that no longer got security fixes.",
            "Nobody wanted to do the upgrade, so I volunteered.",
            "I made a list of the libraries that wouldn't work and upgraded the ones that many others needed"
                    + " first. For two of them there was no new version, so I wrote small replacements. I ran"
                    + " both versions of the service next to each other until I trusted the new one, and gave"
                    + " every team a page with the changes that would affect them.",
            "We've been on Java 21 since March 2024, and upgrades are no longer scary.",
            "Can you add a number"),
    RAMBLING(
            "This was at my second job, at a company that sold tickets for concerts and theaters.",
            "I was responsible for the seat map, and it had to survive the biggest sale of the year.",
            ("I looked at the logs of the last sale and saw where people had given up. I wrote a load test that"
                            + " behaved like them. I changed one thing, ran the test again, and wrote down what"
                            + " had happened. ")
                    .repeat(8),
            "We sold 80,000 tickets in ten minutes without an error.",
            "Cut it to two minutes");

    private final Story story;
    private final List<String> advice;

    Told(String situation, String task, String action, String result, String... advice) {
        this.story = new Story(
                name(),
                Map.of(
                        StorySection.SITUATION, situation,
                        StorySection.TASK, task,
                        StorySection.ACTION, action,
                        StorySection.RESULT, result),
                "",
                new TreeSet<>());
        this.advice = List.of(advice);
    }

    Story story() {
        return story;
    }

    List<String> advice() {
        return advice;
    }
}
