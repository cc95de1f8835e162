@import onsite.app.exercises.systems.LiveSystemView
@import onsite.app.exercises.systems.SystemView
@import onsite.app.platform.web.PageLayout
@import onsite.app.platform.html.Icons
@param PageLayout chrome
@param SystemView view
!{var guide = view.guide();}
!{var reading = view.reading();}
@template.platform.web.layout(chrome = chrome, script = "system.js", content = @`
<div class="page beside ${view.live().isPresent() ? "running" : ""}">
  @template.platform.practice.tabs(chrome = chrome, current = "/systems")
  @if(view.live().isPresent())
  !{var live = view.live().get();}
  <div class="whole">
    <div class="list-head">
      <h1 class="problem-name" id="name">${guide.name()}</h1>
      <p class="muted">Running on @if(live.address().startsWith("http"))<a href="${live.address()}"
        rel="external">${live.address().replace("http://", "")}</a>@else<code>${live.address()}</code>@endif</p>
    </div>
    <div id="task" class="last">@if(!reading.experiments().isEmpty())
      !{var current = reading.experiments().get(live.experiment());}
      <section class="next low" aria-labelledby="try">
        <div>
          <p class="eyebrow">${view.asksForGuess(live.experiment()) ? "Guess first" : "See what happens"}</p>
          <h2 class="title" id="try" tabindex="-1">${current.question()}</h2>
          @template.exercises.systems.guess(view = view, number = live.experiment())
        </div>
        <form class="row experiment" id="experiment-${live.experiment()}" method="post"
          action="/systems/${guide.slug()}/${live.needsRepair() ? "repair" : "experiments/" + live.experiment()}"
          data-parts="controls live task others" data-focus="go">
          <button id="go" class="${live.needsRepair() ? "big" : "primary big"}">${live.needsRepair() ? "Repair it" : "Try it"}</button>
        </form>
      </section>
    @endif</div>
  </div>
  <section aria-labelledby="name">
    @template.exercises.systems.live(live = live)
  </section>
  <aside id="controls" aria-label="Controls">
    <h2 id="faults">Break it</h2>
    <ul class="faults" aria-labelledby="faults">
      @for(int i = 0; i < live.switches().size(); i++)
      !{var fault = live.switches().get(i);}
      <li>
        <form method="post" action="/systems/${guide.slug()}/faults/${i}" data-parts="controls live task" data-focus="fault-${i}">
          <input type="hidden" name="on" value="${fault.on() ? 0 : 1}">
          <button id="fault-${i}" role="switch" aria-checked="${String.valueOf(fault.on())}">${fault.name()}</button>
        </form>
      </li>
      @endfor
    </ul>
    <form method="post" action="/systems/${guide.slug()}/load" data-parts="live" class="load">
      <h2><label for="rate">Load</label></h2>
      <p><output for="rate" class="problem-name">${String.valueOf(live.rate())}</output> requests a second</p>
      <input type="range" id="rate" name="rate" min="0" max="${LiveSystemView.RATE_MAX}" step="${LiveSystemView.RATE_STEP}" value="${live.rate()}">
      <noscript><button>Set</button></noscript>
    </form>
    <form method="post" action="/systems/${guide.slug()}/stop" class="last"><button>${Icons.of("square")}Stop the system</button></form>
  </aside>
  @else
  <section class="next whole" aria-labelledby="name">
    <div>
      <p class="eyebrow">Run it and break it <span>10 min</span></p>
      <h1 class="title" id="name">${guide.name()}</h1>
      <p>${guide.summary()}</p>
      @if(chrome.visitor().inGroup())
      <p>A system needs a whole computer, so it only runs when you run Onsite on yours. Here you can read what happens, and why.</p>
      @elseif(view.running().isPresent())
      <p>Only one system runs at a time, and “${view.running().get().name()}” is still running. Stop it first.</p>
      <div class="row"><a class="button primary big" href="/systems/${view.running().get().slug()}">Open the running system</a></div>
      @else
      @if(!view.failure().isEmpty())<p class="notice bad" role="alert"><b>It didn't start.</b> ${view.failure()}</p>@endif
      <form class="row" method="post" action="/systems/${guide.slug()}/start">
        <button class="primary big" data-busy-words="Starting three ${guide.serverName().toLowerCase(java.util.Locale.ROOT)}s…">${view.failure().isEmpty() ? "Start it" : "Try again"}</button>
      </form>
      @endif
    </div>
    @template.platform.html.sketch(sketch = onsite.app.platform.html.ExerciseThumbnail.named("systems-" + guide.slug()))
  </section>
  @endif
  <section class="whole" aria-labelledby="experiments">
    <div class="list-head"><h2 id="experiments">${view.live().isPresent() ? "More to try" : "What you'll find out"}</h2></div>
    <div class="folds" id="others">
      @for(int i = 0; i < reading.experiments().size(); i++)
      !{var experiment = reading.experiments().get(i);}
      @if(view.live().isEmpty() || view.live().get().experiment() != i)
      <details><summary><span class="what">${experiment.question()}</span></summary><div class="inside">
        @template.exercises.systems.guess(view = view, number = i)
        @if(view.live().isPresent() && experiment.hasButton())
        <form class="row experiment" id="experiment-${i}" method="post" action="/systems/${guide.slug()}/experiments/${i}"
          data-parts="controls live task others" data-focus="try">
          <button>Try it</button>
        </form>
        @endif
      </div></details>
      @endif
      @endfor
    </div>
  </section>
  <section class="whole" aria-labelledby="request">
    <div class="list-head"><h2 id="request">Send a request</h2><button type="button" class="small" data-copy="command">${Icons.of("copy")}<span class="words">Copy</span></button></div>
    <div class="prose request">
      <p>${reading.request().intro()}@if(view.live().isEmpty()) Start the system first.@endif</p>
      <pre tabindex="0" role="group" aria-label="Command"><code id="command">${reading.request().command()}</code></pre>
      <p>You get:</p>
      <pre tabindex="0" role="group" aria-label="Answer"><code>${reading.request().answer()}</code></pre>
      <p>${reading.request().next()}</p>
    </div>
  </section>
  @if(guide.slug().equals(onsite.systems.distributedcache.patterns.CachePattern.SYSTEM))@template.exercises.systems.patterns()@endif
  <section class="whole" aria-labelledby="behind">
  <div class="list-head"><h2 id="behind">Behind the scenes</h2></div>
  <div class="folds">
    @template.platform.html.fold(title = "How it works", id = "works", content = @`
    <div class="inside">
      <div class="prose reading">${reading.intro()}</div>
      <div class="folds sources">
        @for(var step : reading.steps())
        <details>
          <summary><span class="what">${step.sentence()}</span></summary>
          <div class="inside">@for(var file : step.files())<figure class="prose"><figcaption>${file.name()}</figcaption>${file.code()}</figure>@endfor</div>
        </details>
        @endfor
      </div>
      <div class="prose reading">${reading.rest()}</div>
    </div>
    `)
    @template.platform.html.fold(title = "Interview questions this answers", content = @`
    <div class="inside prose">
      <ul>@for(String question : guide.questions())<li>${question}</li>@endfor</ul>
      @if(!view.asked().isEmpty())<p><a href="${view.asked()}">Practice the design interview</a></p>@endif
    </div>
    `)
    @template.platform.html.fold(
        title = "Run it in your terminal",
        content = @`<div class="inside prose">
          <p><code>./onsite system run ${guide.slug()} --instances 3@for(var option : new java.util.TreeMap<>(guide.options()).entrySet()) --${option.getKey()} ${option.getValue()}@endfor</code></p>
          <p>While it runs, type commands in that terminal, such as <code>load 50</code>.</p>
        </div>`)
  </div>
  </section>
</div>
`)
