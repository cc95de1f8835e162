@import onsite.app.platform.web.PageLayout
@import onsite.app.exercises.systemdesign.SimulatorView
@import onsite.app.platform.drawing.WhiteboardView
@import onsite.systemdesign.MetricFormat
@import onsite.systemdesign.drawing.PaletteComponent
@param PageLayout chrome
@param SimulatorView view
@template.platform.web.layout(chrome = chrome, script = "whiteboard/board-page.js", content = @`
<div class="page simulator" data-reloads="${view.sheet().posted().isPresent() ? view.sheet().address() : null}">
  !{var result = view.result();}
  !{var advice = result.flatMap(it -> it.advice());}
  !{String advised = advice.map(it -> it.advised()).orElse("");}
  !{boolean stuck = result.isPresent() && !result.get().met() && advice.isEmpty();}
  <header><p class="trail"><a href="/systems">All systems</a></p><h1>Simulator</h1></header>
  <div id="ran" class="stack">
    @if(result.isEmpty())
    @template.platform.html.panel(
        id = "result",
        size = "small",
        eyebrow = "Start here",
        title = "What maxes out first?",
        text = view.mistakes().isEmpty()
            ? "Put this design under load, and see how busy each part gets. Then add parts or machines until it holds."
            : "Fix the design first. You'll find the error below the text.",
        actions = @`<button form="design" class="primary big" name="do" value="run" data-wait="Running…">Run it</button>`)
    @else
    <div class="result-head ${result.get().met() ? "good" : "bad"}">
    <h2 id="result">${result.get().headline()}</h2>
    @for(String sentence : result.get().summary())<p>${sentence}</p>@endfor
    @if(!result.get().measurements().isEmpty())
    <details class="more" id="measurements">
      <summary>Measurements</summary>
      <ul class="plain-list">@for(String sentence : result.get().measurements())<li>${sentence}</li>@endfor</ul>
    </details>
    @endif
    @if(advice.isPresent())<div id="advice">@for(String sentence : advice.get().sentences())<p>${sentence}</p>@endfor</div>@endif
    <div class="row">
      @if(stuck)<button form="design" class="primary big" name="do" value="advise" data-wait="Trying changes…">Find a fix</button>@endif
      @if(!advised.isEmpty())<input form="design" type="hidden" name="advised" value="${advised}"><button form="design" class="primary big" name="do" value="apply"
        data-wait="Running…">Apply it and run</button>@endif
      <button form="design" class="${stuck || !advised.isEmpty() ? "big" : "primary big"}" name="do" value="run" data-wait="Running…">Run it</button>
    </div>
    </div>
    @endif
  </div>
  <section id="picture" aria-label="Drawing" data-edits="/simulator" data-updates="ran price mistakes board-remarks"
      data-starter="${view.sheet().starter()}" data-posted="${view.sheet().posted().orElse(null)}" data-sent="${view.sheet().isSent()}">
    @template.platform.drawing.whiteboard(view = view.whiteboard(), remarks = view.remarks(), draft = view.sheet().draft())
    <input type="hidden" form="design" name="example" value="${view.sheet().example()}">
    <input type="hidden" name="ran" value="${WhiteboardView.version(view.text())}">
    @for(var part : view.busy().entrySet())
    <input type="hidden" name="busy.${part.getKey()}" value="${part.getValue()}">
    @endfor
  </section>
  <form method="post" action="/simulator" class="stack" id="design">
    <div class="list-head"><h2>Change the design</h2><p id="price" class="muted">@if(!view.cost().isEmpty())<span id="cost"><strong>${view.cost()}</strong> a month</span>@endif</p></div>
    <div class="inline without-script">
      <label>New part <select id="part" name="part">@for(PaletteComponent part : PaletteComponent.values())<option value="${part.id()}">${part.label()}</option>@endfor</select></label>
      <label>Called by <select id="caller" name="caller">
        @for(String name : view.names())
          <option value="${name}">${MetricFormat.label(name)}</option>
        @endfor
        <option value="">nothing</option>
      </select></label>
      <button id="add-part" name="do" value="add">Add</button>
    </div>
    <details class="more" id="as-text" open="${view.changed()}"><summary>Edit the load and objective as text</summary>
      <textarea id="drawing" name="text" class="code" rows="24" spellcheck="false" autocomplete="off" aria-label="Your design" aria-describedby="mistakes">${view.text()}</textarea>
      <details class="more"><summary>What you can write</summary>@template.exercises.systemdesign.format(sketch = false)</details>
    </details>
    <div class="row with-script"><button type="button" class="small" id="start-over">Start over</button></div>
    <div id="mistakes" role="status">
      @for(String mistake : view.mistakes())
      <p class="complaint">${mistake}</p>
      @endfor
    </div>
  </form>
  @if(!view.examples().isEmpty())
  <aside aria-labelledby="failures">
    <div class="list-head"><h2 id="failures">Or watch a typical failure</h2></div>
    <ul class="examples">
      @for(var each : view.examples())
      <li><a href="/simulator?example=${each.name()}">${MetricFormat.label(each.name())}</a><p class="hint-line">${each.about()}</p></li>
      @endfor
    </ul>
  </aside>
  @endif
</div>
`)
