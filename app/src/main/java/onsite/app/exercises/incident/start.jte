@import onsite.app.exercises.incident.DrillPages.DrillStartView
@import onsite.app.platform.registry.ExerciseRegistry
@import onsite.app.platform.web.PageLayout
@import onsite.app.platform.html.ExerciseThumbnail
@param PageLayout chrome
@param DrillStartView view
!{var exercise = view.exercise(); boolean drill = exercise.id().is(ExerciseRegistry.DRILL);}
@template.platform.web.layout(chrome = chrome, script = view.position().isPresent() ? "incident/shop-line.js" : null, content = @`
<div class="page beside">
  <section class="next whole" aria-labelledby="next">
    <div>
      <p class="eyebrow">${drill ? "Incident drill" : "Capacity exercise"} <span>${exercise.minutes()} min</span></p>
      <h1 id="next">${exercise.name()}</h1>
      <p>${exercise.question()}</p>
      @if(view.running().isPresent() && !view.own())<p>Another shop is still running. End it before you start this one.</p>@endif
      @if(view.position().isPresent())
      <p id="position" role="status" data-reloads="${view.address()}">
        <b>${view.position().get() == 1 ? "You're next in line." : "You're number " + view.position().get() + " in line."}</b>
      </p>
      <p>All of this server's shops are in use. Keep this page open, and yours will start when it's your turn.</p>
      @endif
      <form class="row" method="post">
        @if(view.position().isPresent())<noscript><button class="primary big">Check again</button></noscript><button class="big" name="line" value="leave">Leave the line</button>
        @elseif(view.running().isPresent())<a class="button primary big" href="${view.running().get()}">${view.own()
            ? "Continue"
            : "Go to that shop"}</a>@else<button class="primary big">Start</button>@endif
      </form>
    </div>
    @template.platform.html.sketch(sketch = ExerciseThumbnail.of(exercise))
  </section>
  <section aria-labelledby="how">
    <div class="list-head"><h2 id="how">How it works</h2></div>
    <ul class="steps">
      <li>
        <b>A tea shop runs ${chrome.visitor().inGroup()
            ? "just for you"
            : "on your computer"}.</b> Catalog shows the teas. Orders has two servers and calls payments, which calls the bank. A mailer sends confirmations. They share one database.
      </li>
      @if(drill)
      <li><b>The pager rings.</b> Help customers first, tell them what's going on, and pay back what you owe them. Actions really help or hurt.</li>
      <li><b>Pin your evidence.</b> Logs, traces, metrics and changes are real. In the end, you name the cause, and at least one pin has to show it. A change alone is only a suspect.</li>
      @else
      @if(view.measures())
        <li><b>Measure it under load.</b> Each run takes about half a minute.</li>
      @else
        <li><b>Predict what it can take.</b> You get the numbers you need, but no trial runs.</li>
      @endif
      <li><b>Give your answer.</b> Onsite runs the shop with it, and compares that with a simulation.</li>
      @endif
    </ul>
  </section>
  @if(!view.past().isEmpty())
  <aside aria-labelledby="past">
    <div class="list-head"><h2 id="past">Look back</h2></div>
    <ul class="shortcuts">
      @for(var past : view.past())
        <li><a href="${past.address()}">${past.name()}</a> <span><time datetime="${past.at().iso()}" title="${past.at().exact()}">${past.at().words()}</time></span></li>
      @endfor
    </ul>
  </aside>
  @endif
  @template.platform.lifecycle.retired(links = view.retired())
</div>
`)
