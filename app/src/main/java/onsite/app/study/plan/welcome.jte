@import onsite.app.platform.web.PageLayout
@import onsite.app.platform.html.Icons
@import onsite.app.study.plan.OnboardingQuestionView
@param PageLayout chrome
@param onsite.app.study.plan.OnboardingPages.Welcome view
!{OnboardingQuestionView step = view.question();}
!{var given = @`@for(var answer : step.given().entrySet())<input type="hidden" name="${answer.getKey()}" value="${answer.getValue()}">@endfor`;}
@template.platform.web.layout(chrome = chrome, bare = true, content = @`
<div class="welcome">
  <section class="question" aria-labelledby="question">
    <p class="brand narrow-only">${Icons.of("circle-check")}Onsite</p>
    <p class="eyebrow">${step.number()} of ${step.count()} <span>${step.soFar()}</span></p>
    <progress max="${step.count()}" value="${step.number()}" aria-label="Question ${step.number()} of ${step.count()}"></progress>
    <h1 id="question">${step.question().text()}</h1>
    !{var method = step.isLast() ? "post" : "get"; var unsure = step.question().unsure();}
    <form action="/welcome" method="${method}">
      ${given}
      <div class="answers">
        @for(var answer : step.question().answers())
        <button name="${step.field()}" value="${answer.value()}">${answer.label()}</button>
        @endfor
      </div>
    </form>
    @if(step.field().equals("company"))
    <form class="row" action="/welcome">
      <label for="company">Somewhere else</label>
      <input class="big" id="company" type="text" name="company" maxlength="100" placeholder="Company name" autocomplete="off" required>
      <button class="big">Continue</button>
    </form>
    @elseif(step.field().equals("date"))
    <form class="row" action="/welcome" method="${method}">
      ${given}
      <label for="date">Or pick a date</label>
      <input class="big" id="date" type="date" name="date" min="${step.tomorrow()}" required>
      <button class="big">Continue</button>
    </form>
    @endif
    @if(unsure.isPresent())
    <form action="/welcome" method="${method}">
      ${given}
      <button class="link" name="${step.field()}" value="${unsure.get().value()}">${unsure.get().label()}</button>
    </form>
    @endif
    @if(step.complaint().isPresent())<p class="complaint" role="alert">${step.complaint().get()}</p>@endif
    <p class="just-code">Just want to code? <a class="button" href="/problems/two-sum">${Icons.of("play")}Solve Two Sum</a><a href="/import/leetcode">Bring your LeetCode history</a></p>
  </section>
  <aside class="promise tour" aria-labelledby="about">
    <p class="brand wide-only">${Icons.of("circle-check")}Onsite</p>
    <h2 id="about">Practice for backend interviews, and see why your answer fails</h2>
    @template.study.plan.shrinking()
    <ul id="strengths">
      <li>${Icons.of("rotate-ccw")}<span><b>Coding</b> Get a small failing input, and step through it, even backward.</span></li>
      <li>${Icons.of("shuffle")}<span><b>Concurrency</b> See the thread schedule that breaks your class.</span></li>
      <li>${Icons.of("server-crash")}<span><b>System design</b> Watch your design fail under load, then break real servers.</span></li>
      <li>${Icons.of("database")}<span><b>SQL and labs</b> Query a real PostgreSQL. Build Raft on simulated servers that crash.</span></li>
    </ul>
    <p id="needs-model">
      None of this needs a language model, and neither do your plan and mock interviews.
      The tutor needs one. Grading your stories and explanations takes a model or a friend.
    </p>
    <p class="muted">${chrome.visitor().inGroup() ? "Your journal is yours alone." : view.privacy()}</p>
  </aside>
</div>
`)
