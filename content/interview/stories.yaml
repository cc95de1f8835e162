# These stories are invented, and so are the people, companies and numbers in them.
# Each is told twice, weakly and then well. The passages in `differences` must match their telling exactly.
# `levels` answers the hardest question of the theme at three levels.
stories:
  - id: disagreement
    name: A disagreement
    questions: [convinced-somebody, disagreed-with-manager, conflict-with-coworker, changed-your-mind, not-good-enough,
      unpopular-opinion, committed-anyway, someone-knew-better, candid-upward]
    asks: Tell me about a time you had to convince someone who disagreed with you.
    weak: |
      Sure. I was at a ticketing company, and our platform lead wanted to move seat reservations from Postgres to Redis. He'd used Redis at his last job, and he was pretty attached to the idea.

      I knew right away that it was the wrong call. Replication is asynchronous, so you can lose writes in a failover, and that's not something you want when you're selling seats. I explained that in the design review, and then again in a couple of other meetings, but he just kept coming back to performance.

      I'm pretty persistent when I know I'm right, so I didn't let it go. Eventually I ran a load test, and it showed exactly what I'd been saying all along. At that point there wasn't much he could say. We kept reservations in Postgres, and it's been fine ever since. I think it shows that you have to stand your ground and let the data speak.
    strong: |
      Two years ago, I was at a ticketing company, and our platform lead wanted to move seat reservations from Postgres to Redis before our biggest sale of the year. I was worried that we'd lose writes in a failover and sell the same seat twice.

      We went in circles for three meetings, partly because I kept repeating myself. So I sat down with him and asked what worried him most. During the last big sale, Postgres had locked up for twenty minutes, and his team had taken the heat. He had a point. I'd been attacking his fix without offering one.

      I could've gone to our director, but it would've just been my opinion against his. Instead, I suggested we agree on a test up front: two thousand reservations a second, with a failover in the middle. If only his design passed, I'd help build it.

      Redis kept up easily, but it lost 140 confirmed reservations. Postgres didn't lose any, but it stalled, just like he'd said. I traced that to buyers all waiting on the same few seats, and changed the query to skip the ones that were already locked. After that, it passed. I showed him the results first, and we presented them together.

      His team dropped the migration and used Redis just to cache the seat map, which was his idea. We sold ninety thousand tickets with no outage and no double bookings, and he asked me to review his next design. Now, before I argue against a proposal, I ask what problem it's meant to solve.
    differences:
      - name: Their side
        weak: He'd used Redis at his last job, and he was pretty attached to the idea.
        strong: During the last big sale, Postgres had locked up for twenty minutes, and his team had taken the heat. He had a point.
        why: The interviewer can write down that you listened and can describe the other side fairly. Before, your colleague only had a bias.
      - name: Judgment
        strong: I could've gone to our director, but it would've just been my opinion against his.
        why: You considered escalating, and you had a reason not to.
      - name: A fair test
        weak: Eventually I ran a load test, and it showed exactly what I'd been saying all along.
        strong: "I suggested we agree on a test up front: two thousand reservations a second, with a failover in the middle. If only his design passed, I'd help build it."
        why: You proposed a test that you could have lost. That shows you'd change your mind, too.
      - name: The relationship
        weak: At that point there wasn't much he could say.
        strong: I showed him the results first, and we presented them together.
        why: You made it easy for him to agree. The interviewer is deciding what it would be like to argue with you.
      - name: Result
        weak: We kept reservations in Postgres, and it's been fine ever since.
        strong: We sold ninety thousand tickets with no outage and no double bookings, and he asked me to review his next design.
        why: There's now evidence that the decision held up, and that he still wanted to work with you.
    levels:
      asks: >-
        Tell me about a disagreement that you lost. What did you do next?
      mid:
        answer: >-
          I wanted to use a library for recurring appointments, and my tech lead wanted to write our own, since we only needed
          weekly ones. I was worried about daylight saving time, so I showed her two dates that our prototype got wrong. She agreed
          that they were bugs, but she'd been burned by that library's upgrades, and she stuck with her decision. So I offered to
          write it, and turned my two dates into the first tests. It came to about two hundred lines, and it's been through two
          clock changes without a ticket. Honestly, I'd overestimated how hard it would be.
        shows: >-
          The speaker argues with evidence and then commits without a grudge, but the stakes are one feature, and nobody else has to
          be brought along.
      senior:
        answer: >-
          My manager wanted to move all our customers to the new billing system in one weekend, and I wanted to do it in stages. I
          wrote up both plans. He chose the weekend, because running two systems meant that finance would close the books twice for
          months. That was a real cost, and I'd left it out. Two of my teammates wanted to keep fighting, and I told them that we'd
          been heard and it was settled. I did ask for a rehearsal, and for a time on Sunday when we'd roll back if the totals
          didn't match. The rehearsal turned up four hundred accounts with the wrong tax rate. We fixed those, and the weekend went
          fine.
        shows: >-
          The speaker brings a team along with a decision that they opposed, and turns their objection into a safeguard that helps
          it succeed.
      staff:
        answer: >-
          Our CTO wanted a second cloud provider, to win a bank as a customer. I estimated a year's work for six teams, and argued
          for a second region instead. She told me that the bank's auditors wouldn't accept that, and the deal was a fifth of next
          year's revenue. I still thought we'd regret it, and I told her so once. Then I presented the plan to the six leads myself,
          because they all knew I'd opposed it. I also sat down with the auditors, and it turned out that they only cared about
          payments. So two teams moved, and four kept their roadmaps. We signed the bank, and it does cost more to run. But I'd
          priced the work without ever asking what the deal was worth.
        shows: >-
          The decision belongs to the whole company. The speaker backs it in front of other leaders, shrinks it to what the business
          needs, and names what their own argument missed.

  - id: mistake
    name: A mistake
    questions: [made-a-mistake, learnt-from-failure, missed-a-goal, critical-feedback, won-back-trust, shared-bad-news,
      affected-outsiders]
    asks: Tell me about a time you made a mistake that had consequences. What did you do about it?
    weak: |
      One that comes to mind is a cleanup job I worked on at a company that made software for landlords. It was supposed to delete photos that weren't being used anymore, and unfortunately some photos got deleted that shouldn't have been.

      It turned out that archived leases were stored in a separate table, which wasn't documented anywhere. It didn't come up in code review either, and staging didn't have any archived data, so there was really no way to catch it ahead of time. It was kind of a perfect storm.

      Once it was noticed, we jumped on it right away. The right people were notified, and we were able to get almost everything back from backups, so the impact ended up being pretty small. We had a blameless postmortem and tightened up the process. I'd say it taught me to be more careful with production data, and never to assume that the documentation is complete.
    strong: |
      Last March, I deleted sixty thousand of our customers' photos. We made software for landlords, and these were inspection photos, the evidence they need in a dispute over a deposit.

      I'd written a job to remove photos that no lease pointed to, and I missed that archived leases were in a separate table. A dry run would've shown far too many deletes, and I skipped it because the query looked so simple.

      The next morning, I saw a ticket about a missing photo and realized it was probably me. I stopped the job, called my manager, and posted in the incident channel that I'd caused it. Then I took charge of the recovery.

      The infrastructure team wanted to roll all of our storage back to Sunday's backup, which would've taken only two hours. But that would've wiped out three days of everyone else's uploads, so I talked them out of it. I pulled the list of deleted files from the job's log and split the restore among four engineers, starting with landlords who had an open dispute.

      It took two days, and we got back all but three hundred photos, which were newer than the backup. Support called the twelve customers who'd lost them, and I joined every call and explained what I'd done. One customer canceled.

      In the postmortem, I proposed that every delete job keep its files in a trash folder for thirty days, and all three backend teams work that way now. And I don't run a bulk delete anymore until I've done a dry run and someone else has checked the count.
    differences:
      - name: The damage
        weak: unfortunately some photos got deleted that shouldn't have been
        strong: Last March, I deleted sixty thousand of our customers' photos.
        why: The first sentence says who did it and how bad it was. The interviewer doesn't have to drag it out of you.
      - name: No excuses
        weak: there was really no way to catch it ahead of time
        strong: A dry run would've shown far too many deletes, and I skipped it because the query looked so simple.
        why: You name the decision that you got wrong. Blaming the documentation, the review and staging suggests that you'd do it again.
      - name: Speaking up
        weak: The right people were notified
        strong: I stopped the job, called my manager, and posted in the incident channel that I'd caused it.
        why: The interviewer can write down that you limited the damage first, and then reported your own mistake.
      - name: Judgment
        strong: But that would've wiped out three days of everyone else's uploads, so I talked them out of it.
        why: Under pressure, you rejected the fastest fix for a good reason, and another team changed its plan.
      - name: Lesson
        weak: it taught me to be more careful with production data
        strong: I don't run a bulk delete anymore until I've done a dry run and someone else has checked the count.
        why: Anyone can promise to be careful. This is a specific habit that would have prevented the mistake.
    levels:
      asks: >-
        Tell me about a mistake that you can't blame on bad luck. Where was your judgment wrong?
      mid:
        answer: >-
          I added an index to our orders table in the middle of the afternoon. It took two seconds in staging, so I didn't bother to
          ask how big the table was in production. It blocked writes, and checkout was down for eleven minutes. When the alert
          fired, I said in the channel that it was my migration, and canceled it. That evening, I built the index concurrently, with
          a teammate watching. I wrote the postmortem, and gave support a list of the ninety customers whose orders had failed. Now
          I try every migration on a full-size copy first, and check which locks it takes.
        shows: >-
          The speaker owns the mistake right away and ends with a specific habit, but the lesson only protects their own changes.
      senior:
        answer: >-
          I led a rewrite of our invoicing, and I decided not to run the old and new code side by side, to save two weeks. A junior
          engineer asked about that, and I told her our tests were enough. We overbilled eight hundred customers, because of a
          discount that none of the tests covered. I told my director that it was my call, stopped the next run, and split the team
          between refunds and the fix. Everyone had their money back in four days. In the postmortem, I said that she'd raised it
          and I'd waved her off. Every billing change now runs side by side for a full cycle, and that's caught three bugs since.
        shows: >-
          The mistake is a decision made for a team. The speaker leads the recovery, credits the person they overruled, and changes
          how the team ships.
      staff:
        answer: >-
          I talked five teams into moving to an event platform that I'd designed. I'd piloted it with the one team that already
          liked the idea. Six months in, the other four were shipping more slowly, and I spent another quarter telling myself that
          they needed training. That was the worse mistake. When I finally sat with them, I saw that they needed immediate
          responses, and I'd made everything asynchronous. I told our VP that I'd cost us about three engineer-years, and
          recommended that we stop. One team kept it, and I led the move back for the rest, which took two months. Since then, any
          proposal that affects several teams needs a skeptical pilot team, and we agree up front on when we'd drop it. We've
          dropped two that way.
        shows: >-
          The mistake is a direction that several teams followed, and no alert would have revealed it. The speaker puts a number on
          the damage, ends their own project, and changes how such bets are made.

  - id: leading-a-project
    name: Leading a project
    questions: [led-a-project, improved-quality-for-all, larger-than-asked, greatest-impact, made-it-simpler]
    asks: Tell me about a project you led from start to finish. How did you lead it?
    weak: |
      I led our text messaging migration at a food delivery company. Our provider was shutting down its API, and we had five teams using it, so it was a big cross-functional effort with a lot of stakeholders.

      We started by looking at what everyone was sending, and we decided to build one shared service. Then we put together a roadmap and got buy-in from all the teams. As the lead, I was responsible for driving the project and keeping everybody aligned. We had a weekly sync and a tracking doc, and we made sure that blockers got raised early.

      There was some pushback around priorities, as there always is, but we worked through it. We rolled it out gradually, we fixed a few issues along the way, and we got everyone moved over three weeks ahead of the shutdown. It was a real team effort, and I'm proud of how we all came together.
    strong: |
      At a food delivery company, our text messaging provider gave us four months' notice that it was shutting down its API. Five teams called it directly, and without it, nobody could even get a login code. I offered to lead the migration, though none of those people reported to me.

      The default plan was for each team to switch on its own. I read all five integrations and argued against that, because we'd be rebuilding retries and opt-outs five times. I designed one shared service instead, and split it among three engineers: one on sending, one on opt-outs, and one on monitoring. I wrote the client library and moved my own team over first.

      The hard part was the dispatch team. Their quarter was full, and they wanted to switch in the last week. Their lead told me they couldn't spare a month. So I showed him that our switch had taken four days, and offered to write the first pull request. He pushed a feature back a sprint and went next.

      That turned out to matter, because at their volume, one carrier started blocking our messages. I paused the rollout, spent two weeks getting our phone numbers approved for more traffic, and moved login to the very end, since it had the most to lose.

      All five teams had switched with three weeks to spare, login never went down, and the service now handles two million texts a day. On every migration since, I've scheduled the heaviest user early, while there's still time for surprises.
    differences:
      - name: Judgment
        weak: we decided to build one shared service
        strong: I read all five integrations and argued against that, because we'd be rebuilding retries and opt-outs five times.
        why: The interviewer learns that there was another plan, why it was worse, and that you were the one who said so.
      - name: Your part
        weak: As the lead, I was responsible for driving the project and keeping everybody aligned.
        strong: "I designed one shared service instead, and split it among three engineers: one on sending, one on opt-outs, and one on monitoring."
        why: A role turns into things you did. Setting the direction for several engineers is evidence for a senior level.
      - name: Influence
        weak: There was some pushback around priorities, as there always is, but we worked through it.
        strong: I showed him that our switch had taken four days, and offered to write the first pull request. He pushed a feature back a sprint and went next.
        why: You got another team to change its priorities without any authority over it, and the interviewer knows how.
      - name: The setback
        weak: we fixed a few issues along the way
        strong: I paused the rollout, spent two weeks getting our phone numbers approved for more traffic, and moved login to the very end
        why: When the plan ran into trouble, you made the call. With "we," it could have been anyone.
      - name: Lesson
        strong: On every migration since, I've scheduled the heaviest user early, while there's still time for surprises.
        why: The project changed how you plan, so the interviewer can expect you to repeat the success.
    levels:
      asks: >-
        Tell me about a project you led that went off track. How did you find out, and what did you do?
      mid:
        answer: >-
          I led our new data export, with one other engineer, and we had six weeks. In week three, I tried it on our biggest
          customer's account, and it ran out of memory. I'd designed it to build the whole file at once. I told my manager that day
          that we'd need another week, and why. I rewrote it to stream the rows, and asked my teammate to take over the download
          page so that it wouldn't slip, too. We shipped in week seven, and that customer's export now takes four minutes. These
          days, I test with the biggest account in the first week.
        shows: >-
          The speaker finds the problem, reports it early and replans, but the project is small, and everything it needs is within
          their control.
      senior:
        answer: >-
          I was leading five engineers on a new returns flow. Every status update was green, but after a month, I asked for a demo,
          and we couldn't get one return all the way through. I'd split the work by layer, and everyone was building against a mock
          of the warehouse API, which that team hadn't even scheduled. So I stopped the feature work and met with their lead. He
          couldn't spare anyone, but he'd review our code, so I lent him one of my engineers. The rest of us got the simplest return
          working, and added a case each week. I gave product a new date, three weeks later, and we hit it. Refunds went from nine
          days to three.
        shows: >-
          The speaker looks past the status reports, reorganizes other people's work, and resolves a dependency on a team that they
          don't control.
      staff:
        answer: >-
          I was leading the move out of our data center, with eleven teams and a year left on the lease. After four months, we'd
          moved a tenth of the services. I talked to every lead, and nobody was stuck on anything technical. They were all measured
          on features, so going last was the smart move. I showed our VP what extending the lease would cost, and she put the move
          in each director's goals. Then I made it cheaper. We found forty services that we could simply turn off, and I dropped my
          own requirement that everything move to containers first. I asked three senior engineers to each run a wave, and I only
          took the disputes. We were out with five weeks to spare.
        shows: >-
          The cause is in the organization's incentives, so the speaker changes those, removes work, and leads through other
          leaders.

  - id: ambiguity
    name: Unclear requirements
    questions: [handled-ambiguity, decided-with-little-data, decided-alone, learnt-something-fast, built-something-new,
      customer-before-plan]
    asks: Tell me about a time you had to work with unclear requirements. How did you approach it?
    weak: |
      That happened a lot at the freight company I worked for. For example, we were once asked to make shipment tracking real time, and there wasn't much more detail than that.

      What I always do in that kind of situation is take a step back and try to understand the why. I like to talk to the stakeholders and ask a lot of questions, because what people ask for usually isn't what they need. Then I'll typically write up my assumptions and share them, so that everyone's on the same page.

      From there, I'm a big believer in starting small and iterating. You're never going to have perfect information, so I'd rather get something in front of users and adjust as I go. That's pretty much the approach I took with tracking, and customers were happy with where we ended up. Honestly, I enjoy ambiguity. It's where you get to be creative.
    strong: |
      The whole requirement was one sentence from our VP: "Make tracking real time." This was last year, at a freight company. Two big customers were threatening to leave, and I had three engineers, one quarter, and no product manager.

      The obvious reading was a live map, with GPS updates every few seconds instead of every fifteen minutes. But that meant new integrations with forty trucking companies, about nine months of work, and I wasn't sure it would help.

      So I read two hundred support tickets and called a warehouse manager at each of those customers. Neither one cared where the truck was. They were paying crews to stand around because nobody told them it was running late.

      I wrote a one-page proposal that defined the goal: if a truck's going to be an hour late, the warehouse hears about it two hours ahead. My riskiest assumption was that our existing data was good enough for that. To check, I replayed a month of shipments through a simple arrival estimate, and it caught about eighty percent of the late ones in time.

      That was enough for me to start. I took it to the VP, and she agreed to shelve the map unless customers still wanted it after a pilot. I put two engineers on arrival times and one on alerts, and we tried it at a single warehouse first.

      We launched in ten weeks. Calls about late trucks dropped by more than half, and both customers renewed. Since then, whenever I get a vague request, I talk to two actual users before I design anything. Nobody's asked for the map again, by the way.
    differences:
      - name: Stakes
        strong: Two big customers were threatening to leave, and I had three engineers, one quarter, and no product manager.
        why: The interviewer knows what was at risk, and that it was up to you to figure out what to build.
      - name: One event
        weak: I like to talk to the stakeholders and ask a lot of questions
        strong: I read two hundred support tickets and called a warehouse manager at each of those customers. Neither one cared where the truck was.
        why: A habit is only a claim. Now the interviewer has something you did on one occasion, and what you found out.
      - name: The assumption
        weak: Then I'll typically write up my assumptions and share them
        strong: My riskiest assumption was that our existing data was good enough for that. To check, I replayed a month of shipments through a simple arrival estimate
        why: You picked out the assumption that could sink the project, and tested it cheaply before anyone built on it.
      - name: Direction
        weak: I'm a big believer in starting small and iterating
        strong: she agreed to shelve the map unless customers still wanted it after a pilot. I put two engineers on arrival times and one on alerts
        why: You changed a VP's plan and set the direction for three engineers. You also left a way to reverse the decision.
      - name: Result
        weak: customers were happy with where we ended up
        strong: Calls about late trucks dropped by more than half, and both customers renewed.
        why: Someone else could check both facts, and they show that you solved the right problem.
    levels:
      asks: >-
        Tell me about a time you had to commit before you had the facts. What if you'd been wrong?
      mid:
        answer: >-
          I got a ticket that just said "let users archive projects," and our product manager was away for two weeks. I couldn't
          tell whether archived meant hidden or read-only. I read the twelve customer requests behind it, and ten were about a
          cluttered sidebar. So I went with hidden, wrote that assumption in the ticket, and checked it with our designer. I put it
          behind a flag, and didn't touch permissions, so being wrong would've cost about two days. When the product manager got
          back, she changed one label and shipped it. About a third of our accounts used it in the first month.
        shows: >-
          The speaker looks for evidence and keeps the choice cheap to reverse, but somebody else had already decided which problem
          to solve.
      senior:
        answer: >-
          We had a quarter to build usage-based billing, and leadership hadn't decided what we'd charge for. I had four engineers
          who couldn't just wait. So I sorted the decisions by which ones we could undo. We could change a price any time, but we
          could never bill for usage that we hadn't recorded. There were three things we might charge for, so I had the team record
          all three, and told our director that we'd need an answer by week eight. I was betting on API calls, and I was wrong.
          When I ran a month of our data through each option, that one tripled some small customers' bills. They chose storage
          instead. We threw away a week's work, and launched on time.
        shows: >-
          The speaker separates what can be undone from what can't, keeps a team moving, and produces the evidence that settles the
          question.
      staff:
        answer: >-
          Our CEO said that we needed to be "ready for Europe," and three teams had each started on their own idea of that. One was
          planning a complete second deployment, about eighteen months of work. Nobody knew what customers would demand. I went
          through twenty lost deals with sales and our lawyer, and fifteen had only asked where their documents were stored. So I
          proposed that we move just the documents, and wrote down who we'd be turning away: mostly governments. If those reached a
          quarter of our European pipeline, we'd reconsider. As insurance, I had every team tag its data by region. The CEO signed
          off, two of the projects stopped, and we shipped in five months. We've lost two government deals, and I'd still make that
          trade.
        shows: >-
          The speaker defines the problem for several teams, says which business the company will give up, and names the signal that
          would reverse the decision.

  - id: tight-deadline
    name: A tight deadline
    questions: [cut-scope, delivered-despite-trouble, chose-what-to-do, did-more-with-less, long-term-choice,
      overworked-team]
    asks: Tell me about a time you had to deliver something important on a tight deadline.
    weak: |
      We were building a new health benefits portal, and it had to be live by November first for open enrollment. About six weeks out, it became clear that we were way behind, and the date obviously couldn't move.

      So I just put my head down and did whatever it took. I worked a lot of late nights and a couple of weekends, I picked up any ticket that was stuck, and I tried to keep the team's energy up. Everybody really stepped up. A few things slid until after launch, but we stayed focused and kept pushing.

      The last week was pretty intense. I remember checking the final test results at one in the morning. But we went live on the first, like we'd promised, and leadership was thrilled. I actually got a shout-out at the all-hands. I think I do some of my best work under pressure, and people know they can count on me when it matters.
    strong: |
      Six weeks before the launch of a health benefits portal, I added up our estimates and got ten weeks of work. I was the tech lead for four engineers. Open enrollment started November first, and thirty thousand people needed that portal to pick their insurance.

      My first instinct was to work nights, and I did some of that, but overtime wasn't going to buy us four weeks. My manager offered two contractors. I said no, because they'd have needed a month just to learn the eligibility rules.

      Instead, I went through every feature and asked when someone would first need it. The payroll integration was three weeks of work, but deductions didn't start until January, so it could wait. Replacing the plan comparison tool with a simple table would save another two. That got us down to five weeks, with one to spare. The one thing I wouldn't cut was testing the eligibility rules, because a bug there could leave someone's kid without coverage.

      Our head of sales didn't like it, since she'd been demoing the comparison tool. I met with her that same week, showed her the math, and asked if there was anything she'd rather give up. There wasn't, so she agreed, and I helped her write the note to clients. Then I reassigned all four engineers to the core enrollment flow.

      We needed that spare week, but we launched on November first, and ninety-six percent of people enrolled without calling support. Payroll shipped in early December. We never did build the comparison tool. These days, I get everyone to agree on a cut list at kickoff, before anyone's panicking.
    differences:
      - name: The gap
        weak: it became clear that we were way behind
        strong: Six weeks before the launch of a health benefits portal, I added up our estimates and got ten weeks of work.
        why: You found the problem and measured it. The interviewer can now judge whether your plan was enough.
      - name: Judgment
        weak: So I just put my head down and did whatever it took.
        strong: overtime wasn't going to buy us four weeks. My manager offered two contractors. I said no, because they'd have needed a month just to learn the eligibility rules.
        why: Long hours only show effort. Here you weigh two options and say why neither would have worked.
      - name: The trade-off
        weak: A few things slid until after launch
        strong: The payroll integration was three weeks of work, but deductions didn't start until January, so it could wait.
        why: The delay was your decision, and you had a reason for it. Before, it sounded like something that happened to you.
      - name: Agreement
        strong: I met with her that same week, showed her the math, and asked if there was anything she'd rather give up.
        why: You brought the bad news early to the person it hurt most, and got a leader to give up a priority.
      - name: Lesson
        weak: I think I do some of my best work under pressure
        strong: These days, I get everyone to agree on a cut list at kickoff, before anyone's panicking.
        why: The interviewer can write down that you plan to avoid the next crunch, not just survive it.
    levels:
      asks: >-
        Tell me about a time you couldn't deliver everything by the date. What did you cut, and who did you have to tell?
      mid:
        answer: >-
          I was building a reporting page for a customer's training day. With two weeks to go, I listed what was left, and it came
          to three weeks of work. I went to my product manager that morning with two options: drop the scheduled emails, or drop the
          custom filters. I suggested the emails, since people could still download the report themselves. She checked with the
          customer, and they were fine with that. I kept the tests on the totals, because wrong numbers would've been worse than no
          page. It was ready the day before the training, and I shipped the emails a week later.
        shows: >-
          The speaker flags the shortfall early and brings options, but leaves the decision and the hard conversation to somebody
          else.
      senior:
        answer: >-
          We'd promised a retailer digital gift cards by Black Friday, and in October, our payment vendor slipped by a month. I had
          five engineers, and the only way to finish everything was to skip the load test. I wouldn't do that for the busiest day of
          the year. So I proposed that we sell cards in November, and only start redeeming them in mid-December, since the
          retailer's own data showed that few paper ones got used before Christmas. Our account manager dreaded that call, so I
          joined her and explained it myself. The retailer agreed, as long as each card showed the date. We sold forty thousand that
          weekend, and redemption shipped on December tenth, with nobody working nights.
        shows: >-
          The speaker makes the cut for a whole team, bases it on how the product is used, says what isn't negotiable, and faces the
          customer.
      staff:
        answer: >-
          We had a tax regulation and our annual product launch landing in the same month, and seven teams had each said yes to
          both. When I laid their plans side by side, everything went through the same three ledger engineers, who were
          double-booked. No team could fix that by trimming its own list. I told the executives that only one could be on time.
          Missing the regulation meant that we couldn't invoice in our second-largest market, so I recommended moving the launch's
          main feature by a quarter. The head of marketing was furious, and I worked with her on a preview that didn't need the
          ledger. We were compliant two weeks early, and the feature shipped that spring. Now we check shared teams' capacity before
          announcing dates.
        shows: >-
          The speaker finds a conflict that no single team can see, gets executives to choose between two commitments, and fixes the
          planning that caused it.

  - id: hard-problem
    name: A hard technical problem
    questions: [hardest-problem, found-root-cause, misleading-metric, tenfold, followed-a-hunch, cut-costs]
    asks: Tell me about the hardest technical problem you've ever solved. How did you solve it?
    weak: |
      So, to give you some context, I was at an online grocery company that had started out as a monolith and was gradually moving to microservices. The order service was Java on Postgres, and we used the outbox pattern, so every order also wrote a row to an events table. Then a relay polled that table and published to Kafka, partitioned by store. On the other side, there was a fulfillment service, which belonged to a different team and had its own database, and that fed the handheld scanners in the stores. All of this ran on Kubernetes, across three availability zones.

      Anyway, once in a while an order wouldn't make it through, and with that many moving parts, it was really hard to debug. I spent a long time digging into it, and it ended up being a subtle race condition between the sequence and commit visibility. I changed how the relay polled, and that took care of it.
    strong: |
      About eight times a day, someone paid for groceries, and the order never reached the store. That was out of four hundred thousand orders, with no errors anywhere, and it had been going on for months. Last fall, I asked to take it on.

      Orders went into a table, and a relay copied new rows to a queue. Everyone suspected the queue, including me, and the platform team was about to spend a quarter replacing it.

      First, I wrote a check that found missing orders and resent them, so customers got their food. Then I logged order IDs at every hop. The missing ones never even reached the queue. My next guess was relay restarts, but the times didn't line up. What the lost orders did have in common was an unusually slow database transaction.

      That gave it away. The relay remembered the highest ID it had seen, and only asked for newer ones. But IDs are handed out before the commit. So if order 101 commits before order 100, the relay can move on and never see 100. I proved it by holding a transaction open in staging, and I lost that order every time.

      The quick fix was to have the relay stay five seconds behind, but anything slower than that would still have slipped through. So I changed it to mark each row as sent, and pick up whatever wasn't marked. Then I showed the platform team how to reproduce the bug, and they canceled the replacement.

      The check's still running, and it hasn't found a missing order in six months. Now it's the first thing I build for any pipeline: something that compares what went in with what came out.
    differences:
      - name: The opening
        weak: I was at an online grocery company that had started out as a monolith and was gradually moving to microservices
        strong: About eight times a day, someone paid for groceries, and the order never reached the store.
        why: The interviewer knows the problem and who it hurt after one sentence. The weak answer spends more than half its time on architecture.
      - name: Your method
        weak: I spent a long time digging into it
        strong: Then I logged order IDs at every hop. The missing ones never even reached the queue. My next guess was relay restarts, but the times didn't line up.
        why: You tested one hypothesis at a time, including the wrong ones. That's the skill this question is about.
      - name: Plain words
        weak: a subtle race condition between the sequence and commit visibility
        strong: So if order 101 commits before order 100, the relay can move on and never see 100.
        why: With a small example, the interviewer can understand the bug and explain it to the rest of the panel.
      - name: Judgment
        weak: I changed how the relay polled
        strong: The quick fix was to have the relay stay five seconds behind, but anything slower than that would still have slipped through.
        why: You rejected a fix that would only have made the bug rarer.
      - name: Proof
        weak: that took care of it
        strong: The check's still running, and it hasn't found a missing order in six months.
        why: The interviewer can write down how you know that it's fixed, and that you'd notice if it came back.
    levels:
      asks: >-
        Tell me about a hard problem where your first explanation was wrong. How did you know when you'd found the real cause?
      mid:
        answer: >-
          One of our services ran out of memory every few days. I was sure it was the cache, so I capped its size, and three days
          later, it crashed again. This time I took two heap dumps, an hour apart, and compared them. What was growing was a list of
          listeners. We added one for each request, and only removed it if the request succeeded. I wrote a test that sent ten
          thousand failing requests, and watched the memory climb. With my fix, it stayed flat. The service hasn't crashed in the
          six months since, and now I measure before I change anything.
        shows: >-
          The speaker goes from a guess to a measurement and proves the fix, but the problem stays inside one service.
      senior:
        answer: >-
          About one checkout in two hundred took an extra five seconds, and I blamed the database. I'd had two engineers tuning
          queries for a week before I plotted the delays. They were all almost exactly five seconds, and slow queries aren't that
          tidy. Something was timing out. I called off the tuning, and we captured packets, which showed DNS lookups getting dropped
          on busy hosts. Five seconds was the resolver's timeout. To be sure, I changed it to two on one host, and the spike moved
          to two. Then I worked with the platform team to put a DNS cache on every host. The slow checkouts disappeared, and so did
          the same spike in two other services.
        shows: >-
          The speaker redirects a team when the evidence changes, tests the cause with a prediction that could fail, and follows it
          into another team's system.
      staff:
        answer: >-
          We had five big outages in a year, each with a different root cause. I thought that we were shipping carelessly, and
          pushed for stricter reviews. Then we had a sixth. So I reread all the timelines together. Every trigger was gone within
          minutes, but we'd stayed down for an hour. Three layers, owned by three teams, each made three attempts, so one failing
          request became twenty-seven. I reproduced that in a load test, and with retries in just one layer, it recovered in
          seconds. Nobody wanted to give up their own retries, so I had each lead run the test. We agreed on one policy, the
          platform team built it into our client, and I withdrew my review rule. The next database failover cost us ninety seconds.
        shows: >-
          The problem only shows up across incidents and teams. The speaker finds the pattern, gets its owners to agree on one fix,
          and withdraws the rule that they'd pushed for.

  - id: ownership
    name: Going beyond your job
    questions: [beyond-the-job, acted-without-waiting, refused-a-customer, could-be-misused]
    asks: Tell me about a time you took on something important that wasn't anyone's job.
    weak: |
      I worked at a company that made homework software for schools, and we had this nightly import that loaded the class rosters. It didn't really belong to anyone, because the person who wrote it had left. I was on the grading team, so it wasn't my area, but I happened to hear from someone in support that it was giving them trouble.

      I had a little time, so I took a look. It was nothing fancy, mostly just bad rows in the files that schools sent us. I cleaned up the error handling and added some notifications, and a couple of other people pitched in, too. Then I wrote up some docs and handed it off.

      Support was really appreciative, and they got a lot fewer tickets after that. It wasn't a huge deal, but I'm the kind of person who can't walk past something that's broken. If I can help out, I will.
    strong: |
      It started with a support rep asking me for a database query. We made homework software for schools, and she was adding students by hand, because the nightly roster import kept failing. Its author had left, and no team owned it.

      I worked on grading, but I went through the previous fall's tickets and counted. Sixty school districts had been hit, some kids couldn't log in for a week, and three districts had named it as their reason for leaving. The next school year was ten weeks away.

      I asked my manager for three days to investigate, and found that one bad row made us silently reject a district's entire file. I could've patched the most common errors myself, but schools kept coming up with new ones, and it still wouldn't have had an owner.

      So I designed an import that loads the good rows and tells the district which ones to fix. Then I took the numbers to the manager of the accounts team, since they owned student data. She didn't want to inherit a mess, which was fair. I offered to lead the work and be on call through September, if her team would own it after that. She postponed a redesign and gave me two engineers, and my manager freed me up for six weeks. I wrote the validation, and had them build the loader and the error reports, so they'd know the code.

      That fall, roster tickets went from about nine hundred to seventy, and we didn't lose a single district over it. The accounts team has run it without me ever since. And I now sit in with support once a month, to hear what they're working around.
    differences:
      - name: Stakes
        weak: it was giving them trouble
        strong: Sixty school districts had been hit, some kids couldn't log in for a week, and three districts had named it as their reason for leaving.
        why: What sounded like a favor for support was costing the company customers. The interviewer can't know that unless you say it.
      - name: Judgment
        weak: I cleaned up the error handling and added some notifications
        strong: I could've patched the most common errors myself, but schools kept coming up with new ones, and it still wouldn't have had an owner.
        why: You passed up the easy patch because it wouldn't have lasted.
      - name: Scope
        weak: a couple of other people pitched in, too
        strong: I offered to lead the work and be on call through September, if her team would own it after that. She postponed a redesign and gave me two engineers
        why: You got another team to change its plans, and then you led the work. The modest version hides everything that makes this a senior story.
      - name: Result
        weak: Support was really appreciative, and they got a lot fewer tickets after that.
        strong: roster tickets went from about nine hundred to seventy, and we didn't lose a single district over it. The accounts team has run it without me ever since.
        why: The interviewer has a before and after, and knows that the fix doesn't depend on you.
    levels:
      asks: >-
        Tell me about something you took on that wasn't your job. What did you drop to do it, and who owns it now?
      mid:
        answer: >-
          Our team's build failed about one time in four, and everybody just reran it. I went through a month of failures, and most
          came from six tests that shared a database. I asked my manager for three days, and we agreed to push my settings page to
          the next sprint. I gave each test its own data, and failures dropped to about one in fifty. Then I showed the team what
          had caused it, and added a note to our testing guide. I guess I still own it. When a test gets flaky, people usually come
          to me, and I pair with them on it.
        shows: >-
          The speaker measures the problem and clears the time with their manager, but the fix still depends on them.
      senior:
        answer: >-
          While I was debugging something else, I noticed that deleted accounts were still in our analytics warehouse. We'd promised
          customers that their data would be gone in thirty days. The accounts team thought the data team handled it, and vice
          versa. I counted eleven thousand accounts, and told my manager and our lawyer that day. To free up a month, I handed my
          search project to a teammate who wanted to lead one, and it slipped two weeks. I got an engineer from each team, and we
          cleared the backlog and built a daily check. Before we started, I'd had both managers agree on who'd get that alert. It's
          the data team, and they've handled it twice without me.
        shows: >-
          The speaker closes a gap between two teams, accepts a real cost to their own project, and arranges an owner before the
          work starts.
      staff:
        answer: >-
          After an expired certificate took down our login, I checked how many of our services had no owner. It was thirty out of
          two hundred, mostly left over from reorganizations. I could've adopted the worst few, but the next reorg would've made
          more. I told my VP that I wanted to postpone my storage redesign by a quarter, and showed her that those thirty had caused
          nearly half of our downtime. We turned off twelve. For the other eighteen, I negotiated with four directors, and got each
          team time for cleanup before it took the pager. I didn't keep any myself. Now a reorg isn't approved until every service
          has a team, and the head of operations runs that check. We've had two reorgs since, and nothing's been orphaned.
        shows: >-
          The speaker fixes the reason that things end up without an owner, weighs that against their own roadmap, and leaves a
          process that somebody else runs.

  - id: mentoring
    name: Mentoring and feedback
    questions: [helped-somebody-grow, helped-a-teammate, raised-the-hiring-bar, better-place-to-work,
      made-somebody-welcome]
    asks: Tell me about someone you helped get better at their job. How did you do it?
    weak: |
      I really enjoy mentoring. On my last team, which did payouts for an online marketplace, there was an engineer who was very strong technically but had some room to grow on the communication side, especially in code reviews.

      I took her under my wing. We set up a weekly one-on-one, and I gave her some feedback about how she might be coming across. I tried to keep it constructive, and after a while she was pretty receptive. I also shared what had worked for me, we did some reviews together, and I made sure she knew that my door was always open. Later on, I encouraged her to take on more responsibility.

      Over time, I definitely saw a lot of growth. She became more collaborative, and the whole team just felt healthier. It was really rewarding to watch, and I think I got as much out of it as she did. We still keep in touch.
    strong: |
      The best programmer on my last team was the one nobody wanted a review from. We handled payouts for a marketplace, and I was the tech lead. One week, we underpaid two hundred sellers because of a bug she'd have caught. A teammate had waited until she was on vacation to merge his change.

      She wanted to make senior, and nobody had told her why it wasn't happening. I could've just passed it to our manager, but he hadn't seen the reviews, and she'd want specifics. So I met with her privately and showed her one review where she'd left forty comments. I said, "Two of these are real bugs, and the author couldn't tell which two. People are avoiding you, and it's holding you back."

      She was angry. She said she was the only one who cared about quality, and she was partly right, because I'd never set a standard. So I wrote one for all six of us: mark every comment as blocking or optional, leave style to the linter, and get on a call after two rounds. The whole team switched to that.

      For a month, I read her reviews before she posted them. I didn't rewrite anything. I just asked which comments mattered most. Then I gave her a project I'd wanted for myself, leading two junior engineers on refunds, and I stayed out of it except for a weekly check-in.

      Within three months, our typical review went from four days to one, and both juniors were asking for her by name. She made senior last spring. She also told me she wished I'd spoken up a year earlier, so now I give that kind of feedback within the week.
    differences:
      - name: Stakes
        weak: had some room to grow on the communication side
        strong: we underpaid two hundred sellers because of a bug she'd have caught. A teammate had waited until she was on vacation to merge his change.
        why: The polite phrase could mean anything. Now the interviewer knows what the problem was and what it cost.
      - name: Your words
        weak: I gave her some feedback about how she might be coming across
        strong: Two of these are real bugs, and the author couldn't tell which two. People are avoiding you, and it's holding you back.
        why: The interviewer hears the feedback itself, and can tell that it was direct, specific and about her work.
      - name: The hard part
        weak: after a while she was pretty receptive
        strong: She was angry. She said she was the only one who cared about quality, and she was partly right, because I'd never set a standard.
        why: You kept listening when she pushed back, and you admitted your own part in the problem.
      - name: Letting go
        weak: I encouraged her to take on more responsibility
        strong: I gave her a project I'd wanted for myself, leading two junior engineers on refunds, and I stayed out of it except for a weekly check-in.
        why: You gave her a real challenge with a safety net, and it cost you something.
      - name: Result
        weak: Over time, I definitely saw a lot of growth.
        strong: our typical review went from four days to one, and both juniors were asking for her by name. She made senior last spring.
        why: Your impression becomes three facts that someone else could confirm.
    levels:
      asks: >-
        Tell me about a time you were helping someone grow, and it wasn't working. What did you change?
      mid:
        answer: >-
          I was the onboarding buddy for a new grad, and after two months, he was still bringing me every error. I realized that I
          was the reason. Whenever he asked, I'd take the keyboard and fix it. I told him that, and we agreed that he'd try for half
          an hour first, and then show me what he'd ruled out. When we paired, he typed, and I only asked questions. It was slower
          for a few weeks. But he went from five questions a day to about one, and that spring, he tracked down a production bug
          while I was on vacation.
        shows: >-
          The speaker sees their own part in the problem and changes it, but the help is with everyday tasks, and the person came
          asking for it.
      senior:
        answer: >-
          An engineer on my team wanted to make senior, so I gave her a project to design. I left detailed comments on three drafts,
          and each one got longer and less decisive. When I asked what was going on, she said she was trying to guess what I wanted.
          So I stopped commenting. I told her plainly that making the call was the skill she was missing, and that I'd only step in
          if we could lose data. She picked a queue that I wouldn't have, and I backed her in the review. It cost us a week later
          on, and she fixed that herself. She led the next project without me, and was promoted within the year.
        shows: >-
          The speaker finds what stands between somebody and the next level, says it to them directly, and hands over a real
          decision with a limit on the risk.
      staff:
        answer: >-
          I was mentoring five senior engineers on different teams, and after a year, none of them was any closer to staff. Their
          reviews all said "needs cross-team impact." So I looked at who'd led our last eight cross-team projects, and I'd led six.
          They didn't need more advice from me. I asked the directors to stop sending me those projects by default, and we started
          listing them openly each quarter, with a sponsor for each. I gave up the API redesign, which I'd really wanted, and when
          people went around the new lead to me, I sent them back. It ran a month late, and I took the heat for that. Two of the
          five have made staff, and they're both sponsors now. One found out that he'd rather manage.
        shows: >-
          The obstacle is how the organization hands out opportunities. The speaker changes that, gives up their own share, and
          develops people who go on to develop others.
