@import onsite.app.platform.html.Icons
@param onsite.app.study.progress.ReadinessView view
<section aria-labelledby="readiness">
  <div class="list-head"><h2 id="readiness">Mock rounds on new questions</h2></div>
  <p class="hint-line">One round can be luck, so it takes a few of each kind to tell. Practice doesn't count.</p>
  <ul class="readiness">
    @for(var row : view.rows())
      !{var round = row.evidence();}
      <li class="${round.isOnTrack() ? "done" : null}">
        <span>
          <a class="name" href="${row.exercises()}">${round.name()}</a>
          <small>${row.where()}</small>
          <span class="hint-line advice">
            ${round.missing().orElse("")}
            <a href="${row.start()}" aria-label="Start a round: ${round.name()}">Start a round</a>
          </span>
          @if(!row.practice().isEmpty())<span class="hint-line finished">Practice: ${row.practice()}</span>@endif
        </span>
        @if(round.possible() > 0)@template.platform.html.boxes(filled = round.passed(), of = round.possible())@endif
        <span class="${round.results().isEmpty() ? "muted" : null}">${round.tally()} @if(round.isOnTrack())<small>On track</small>@endif</span>
      </li>
    @endfor
  </ul>
</section>
@if(!view.otherRounds().isEmpty())
  <section aria-labelledby="other-rounds">
    <div class="list-head"><h2 id="other-rounds">Other mock rounds</h2></div>
    <ul class="tasks dense">
      @for(var round : view.otherRounds())
        <li>
          <a href="/mocks?round=${round.kind().id()}">
            ${Icons.of("circle-dot")}
            <span class="name">${round.name()}</span>
            <small>${round.tally()}</small>
          </a>
        </li>
      @endfor
    </ul>
  </section>
@endif
@if(!view.otherPractice().isEmpty())
  <section aria-labelledby="other-practice">
    <div class="list-head"><h2 id="other-practice">Other practice</h2></div>
    @template.study.progress.areas(areas = view.otherPractice())
  </section>
@endif
