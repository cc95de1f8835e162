@import onsite.app.platform.html.Markdown
@param onsite.app.platform.web.PageLayout chrome
@param onsite.app.platform.answers.Subject view
!{var round = view.round(); var entries = round.timeline().entries();}
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page narrow sections">
  <header>
    <p class="trail"><a href="${view.address()}">${view.title()}</a></p>
    <h1>Grade it for a friend</h1>
    <p class="lead">The role is ${round.level().label().toLowerCase(java.util.Locale.ROOT)}. Go by what they said and did, not by what they probably meant. Your first grade is final.</p>
  </header>
  <section id="bar"><div class="list-head"><h2>The bar</h2></div><div class="prose">${Markdown.render(round.bar())}</div></section>
  @if(!round.task().isBlank())
    <details class="more"><summary>The task, with the interviewer's notes</summary><div class="prose">${Markdown.render(round.task())}</div></details>
  @endif
  <section>
    <div class="list-head"><h2>What happened</h2></div>
    @template.interview.feedback.lines(timeline = round.timeline(), candidate = "Candidate")
  </section>
  @template.interview.feedback.facts(facts = round.measured().facts())
  <form method="post" action="${onsite.app.platform.answers.FeedbackLink.address(view.key())}/friend" class="stack wide" data-once>
    <input type="hidden" name="version" value="${round.digest()}">
    @for(int i = 0; i < round.claims().size(); i++)
      <div class="stack">
        <label for="claim-${i}">Is this true? ${round.claims().get(i).statement()}</label>
        <select id="claim-${i}" name="claim-${i}">
          <option value="">No</option>
          @for(int line = 1; line <= entries.size(); line++)
            @if(entries.get(line - 1).isTheirs())<option value="${line}">Yes, in line ${line}</option>@endif
          @endfor
        </select>
      </div>
    @endfor
    @template.interview.feedback.grade-fields()
    <div class="row"><button class="primary big">Save the grade</button></div>
  </form>
</div>
`)
