@import onsite.app.exercises.assisted.AssistedSessionType
@import onsite.app.platform.web.PageLayout
@param PageLayout chrome
@param AssistedSessionType.Start view
!{var about = view.assisted().about(); var start = view.start(); var open = start.open().filter(it -> !it.state().isInFolder());}
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page beside">
  <section class="next" aria-labelledby="next">
    <div>
      <p class="eyebrow">Assisted round in ${about.language().label()} <span>${about.minutes()} min</span></p>
      <h1 id="next">${about.name()}</h1>
      <p>${start.exercise().question()}</p>
      @if(view.installed())
      <form class="row" method="post">
        @if(open.isPresent())
        <a class="button primary big" href="${open.get().address()}">Continue</a>
        <button class="big">Start over</button>
        @else
        <button class="primary big">Start the clock</button>
        @endif
      </form>
      @else
      <p class="notice warn">${about.language().label()} isn't installed on this computer, so Onsite can't run it. <a href="/setup">How to install it</a></p>
      @endif
    </div>
    @template.platform.html.sketch(sketch = onsite.app.platform.html.ExerciseThumbnail.of(start.exercise()))
  </section>
  @if(!chrome.visitor().inGroup())
  <aside aria-labelledby="own">
    <div class="list-head"><h2 id="own">In your own editor</h2></div>
    <p><code>./onsite start ${start.exercise().id().text()}</code></p>
  </aside>
  @endif
  <section aria-labelledby="how">
    <div class="list-head"><h2 id="how">How it works</h2></div>
    <ul class="steps">
      <li><b>Repair a small backend, extend it, and make it scale.</b> Its README has the rules, and hidden tests check them.</li>
      <li>
        <b>Use the assistant as much as you like.</b>
        About half of its proposals are wrong, even though they pass the visible tests.
        If you spot the mistake, click its line and discard the proposal.
      </li>
      <li><b>Answer two questions about your own code.</b> Then see what each change broke or fixed.</li>
    </ul>
  </section>
  @template.platform.lifecycle.past(start = start)
</div>
`)
