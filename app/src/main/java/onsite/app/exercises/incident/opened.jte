@import onsite.app.exercises.incident.SignalDetail
@import onsite.app.platform.web.PageLayout
@import onsite.incident.drill.DiffLine
@param PageLayout chrome
@param SignalDetail.View view
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page opened" id="opened">
@for(var part : view.parts())
<div class="closeup">
  @if(!part.title().isEmpty())
  <div class="list-head">
    <h2>${part.title()}</h2>
    @if(part.evidence().isPresent())
    <form method="post" action="${view.address()}/pin" data-stays>
      <button class="small" name="key" value="${part.evidence().get().key()}" data-pin="${part.evidence().get().key()}" title="${part.evidence().get().title()}">Pin as evidence</button>
    </form>
    @endif
  </div>
  @endif
  @if(part.body() instanceof SignalDetail.Rows rows)
  @if(rows.rows().isEmpty())<p class="hint-line">No rows.</p>@else
  <div class="table-frame" tabindex="0" role="group" aria-label="${part.title()}">
    <table class="dense">
      <thead><tr>@for(String column : rows.columns())<th scope="col">${column}</th>@endfor</tr></thead>
      <tbody>@for(var row : rows.rows())<tr>@for(String cell : row)<td>${cell}</td>@endfor</tr>@endfor</tbody>
    </table>
  </div>
  @endif
  @elseif(part.body() instanceof SignalDetail.Text text)
  <pre class="value" tabindex="0" role="group" aria-label="${part.title()}">${text.text()}</pre>
  @elseif(part.body() instanceof SignalDetail.Curve curve)
  <div class="signal"><b>${curve.reading()}</b>@template.exercises.incident.chart(chart = curve.chart())</div>
  @elseif(part.body() instanceof SignalDetail.Diff diff)
  <div class="framed" tabindex="0" role="group" aria-label="What changed in ${part.title()}">
    <table class="diff">
      <tbody>
        @for(var line : diff.lines())
        <tr class="${line.kind() == DiffLine.Kind.ADDED ? "added" : line.kind() == DiffLine.Kind.REMOVED ? "removed" : null}">
          <td class="ln">${line.kind() == DiffLine.Kind.REMOVED ? "" : String.valueOf(line.number())}</td>
          <td class="sign">${line.kind() == DiffLine.Kind.ADDED ? "+" : line.kind() == DiffLine.Kind.REMOVED ? "−" : ""}</td>
          <td>${line.text()}</td>
        </tr>
        @endfor
      </tbody>
    </table>
  </div>
  @elseif(part.body() instanceof SignalDetail.Waterfall waterfall)
  <ol class="waterfall">
    @for(var bar : waterfall.bars())
    <li class="${bar.error().isEmpty() ? null : "bad"}" title="${bar.details()}">
      <span>${bar.name()}@if(!bar.error().isEmpty()) <b>${bar.error()}</b>@endif</span>
      <svg aria-hidden="true"><rect x="${bar.from()}" width="${bar.width()}" height="8" rx="2"/></svg>
      <small>${bar.time()}</small>
    </li>
    @endfor
  </ol>
  @elseif(part.body() instanceof SignalDetail.Tools tools)
  <form class="row" method="post" action="${view.address()}/open" data-into="${tools.id()}">
    @for(var button : tools.buttons())
    <button name="key" value="${button.address()}">${button.name()}</button>
    @endfor
  </form>
  <div class="stack wide" id="${tools.id()}"></div>
  @endif
  @if(part.recipe().isPresent())
  !{var recipe = part.recipe().get();}
  @if(!recipe.command().isEmpty())<p class="hint-line">In your terminal: <code>cd '${view.folder()}' &amp;&amp; ${recipe.command()}</code></p>@endif
  <details class="more"><summary>How you'd see this at work</summary><ul class="plain-list">@for(var way : recipe.atWork())<li>${way.sentence()} <code>${way.query()}</code></li>@endfor</ul></details>
  @endif
</div>
@endfor
</div>
`)
