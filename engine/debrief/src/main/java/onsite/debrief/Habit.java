package onsite.debrief;

import onsite.exercise.KebabCaseEnum;

/// A kind of weakness that can recur from round to round. The ids are part of the data format.
public enum Habit implements KebabCaseEnum {
    CLARIFYING(
            "Ask before you start",
            "Open three problems, and only write down the questions you'd ask. Then see which of the answers would have changed your solution."),
    PLANNING(
            "Give your plan before you code",
            "For your next three problems, don't touch the keyboard until you've said the idea, its cost and one example out loud."),
    THINKING_ALOUD(
            "Talk while you work",
            "Solve a problem that you know, with the microphone on, and never stay quiet for more than 30 seconds."),
    TESTING(
            "Find your own bugs",
            "For your next three problems, run nothing until you've traced two inputs of your own. Count how often you find the bug first."),
    CORRECTNESS(
            "Get to a working solution",
            "Finish this one today, without a clock. In three days, solve it again from an empty editor."),
    EFFICIENCY(
            "Look for the faster solution",
            "For three problems, write down the brute force, circle the work that it repeats, and name a structure that would remember it."),
    COMPLEXITY(
            "Work out the complexity",
            "Take three of your old solutions, and write the cost next to every loop and library call. Then compare with what Onsite measured."),
    INDEPENDENCE(
            "Get unstuck by yourself",
            "When you're stuck, set a timer for five minutes, and work a tiny example on paper before you open anything."),
    PACE(
            "Watch the clock",
            "Before your next round, write down the minute by which you want to finish each step, and check the clock at each one."),
    READABILITY(
            "Write code that others can read",
            "Rename everything in this solution until a colleague could follow it without you. Use those names from the first line next time."),
    LISTENING(
            "Use what the interviewer tells you",
            "In your next round, say each objection back in your own words, and check it on an example before you reply."),
    ANSWERING(
            "Answer the question that was asked",
            "Have somebody ask you five follow-up questions. Make your first sentence the answer each time, even if it's a guess."),
    CONCISION(
            "Get to the point",
            "Record this answer, and then record it again in half the time. Listen for what you didn't miss."),
    TRADE_OFFS(
            "Say why, and what it costs",
            "List three choices that you made here. For each, finish this sentence aloud: I chose this over that because of this, and it costs me that."),
    ACCURACY(
            "Only claim what you know",
            "Look up the claim today, and write yourself a card for it. Practice saying which part you're sure of, and how you'd check the rest."),
    SPECIFICS(
            "Be specific",
            "Underline every sentence that anybody could have said, and replace it with something that happened, or with a number."),
    OWN_PART(
            "Say what you did yourself",
            "Write down five things that you did yourself in this story, each starting with I. Then tell it again around those."),
    STAKES(
            "Say what was at stake, and what was hard",
            "Write one sentence on who would have been hurt, and one on what could have gone wrong. Tell the story again, with both in the first 30 seconds."),
    RESULT(
            "End with a result that others could check",
            "Look up one number from before and one from after, for each of your stories. If nobody measured it, find a decision or a date instead."),
    REFLECTION(
            "Say what you do differently now",
            "For each of your stories, write down one thing that you'd do differently, and a later time when you did."),
    SCOPE(
            "Pick a story that fits your level",
            "List the three times when other people changed their plans because of you. Write up the biggest one as a story."),
    FIRST_TELLING(
            "Say it before you're asked",
            "Tell it again in two minutes to somebody who isn't allowed to ask anything. Then have them tell you what was at stake."),
    FAIRNESS(
            "Be fair to the other people",
            "Tell the story as the other person would. Then tell yours again, so that they'd agree with it."),
    INTEGRITY(
            "Show that you can be trusted",
            "Write down what you'd do differently today. If you wouldn't change anything, pick another story."),
    ESTIMATES(
            "Do the math first",
            "Estimate the peak load and the storage of two apps on your phone, out loud, in three minutes each."),
    SIZING(
            "Size each part for the load",
            "Go through your drawing, and say for each part what it gets per second, what one machine can do, and how many that makes."),
    FAULTS(
            "Plan for failure",
            "Cover each box of your drawing in turn, and say what users notice, and what happens to the requests in flight."),
    PREDICTIONS(
            "Know what your design will do",
            "Open a design in the simulator. Before each of five runs, write down what you expect, and explain each surprise."),
    DATA_FLOW(
            "Follow each request through your design",
            "Put your finger on the client, and follow one write and one read through your drawing, out loud."),
    API(
            "Spell out the API",
            "Write the three main calls of two other systems in five minutes each, with their inputs, replies and errors."),
    DATA_MODEL(
            "Spell out the data model",
            "For two other systems, list the three most common queries first, and then choose the keys that serve them."),
    SIMPLICITY(
            "Keep it as simple as the problem allows",
            "Name the requirement or the number behind each part. Remove every part that has none, and see what breaks."),
    STRUCTURE(
            "Give each part one job",
            "Describe each class in one sentence without the word and. Split the ones where you can't."),
    REVIEWING(
            "Check code before you trust it",
            "Before you accept your next five changes, name one input that could break each, and try it."),
    DIAGNOSIS(
            "Find the cause before you fix it",
            "On your next bug, write down a guess and the check that would rule it out, before you change anything."),
    OPERATIONS(
            "Say how you'd run it", "For each part of your last design, name the one metric that should wake you up.");

    private final String goal;

    private final String drill;

    Habit(String goal, String drill) {
        this.goal = goal;

        this.drill = drill;
    }

    /// The good habit, in the imperative and without a period.
    public String goal() {
        return goal;
    }

    /// A short exercise that carries over to other questions.
    public String drill() {
        return drill;
    }
}
