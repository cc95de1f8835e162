@import onsite.app.exercises.labs.StyledText
@import onsite.app.exercises.labs.LabReplayView
@param LabReplayView view
<div class="${view.crowded() ? "replay crowded" : "replay"}" data-changes="${view.initial()}">
  <div class="spacetime">
    <div class="lane-names">${view.head()}</div>
    <ol aria-label="The story, step by step">
      @for(var row : view.rows())
      <li id="step-${row.line()}" class="${row.unfold().isEmpty() ? null : "skipped"}" data-changes="${row.changes()}" data-details="${row.details()}">
        ${row.picture()}
        <div class="step">
          <span class="when">${row.time()}</span>
          <p>@for(var piece : row.words().pieces())@if(piece.code())<code class="${piece.tone().id()}">${piece.text()}</code>@elseif(piece.tone() == StyledText.Tone.WRONG)<strong class="wrong">${piece.text()}</strong>@elseif(piece.tone() == StyledText.Tone.FAULT)<b class="fault">${piece.text()}</b>@else${piece.text()}@endif@endfor@if(!row.unfold().isEmpty()) <a href="${row.unfold()}">Show<span class="unseen"> the steps from ${row.time()}</span></a>@endif</p>
          @if(!row.notes().isEmpty())<ul>@for(var note : row.notes())<li>${note}</li>@endfor</ul>@endif
        </div>
      </li>
      @endfor
    </ol>
  </div>
  <section class="knowledge" tabindex="0" aria-labelledby="knowledge-title">
    <h3 id="knowledge-title">State at the end</h3>
    <button type="button" class="small" hidden>Close</button>
    <div class="servers">
      @for(var server : view.servers())
      <div data-server="${server.name()}">
        <b>${server.name()}</b>
        @if(server.fields().isEmpty())<p class="muted">${server.state().isEmpty() ? "has no fields to show" : server.state()}</p>@else
        <dl>@for(var field : server.fields())<dt>${field.name()}</dt><dd>${field.value()}</dd>@endfor</dl>
        @endif
      </div>
      @endfor
    </div>
    <ul class="journeys"></ul>
  </section>
</div>
