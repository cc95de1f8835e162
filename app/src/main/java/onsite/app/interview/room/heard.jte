<%-- The interviewer's notes, and the forms that correct them. --%>
@import onsite.app.platform.web.Icons
@import onsite.app.platform.rounds.StoredObservation.About
@param onsite.app.interview.room.RoundInProgressView view
!{var heard = view.heard(); var parts = "heard talk-log test-list session-head";}
<div id="heard" hidden="${heard.rows().isEmpty()}">
  @if(!heard.rows().isEmpty())
  <details class="more" open>
    <summary>What I heard</summary>
    <ul>
      @for(var row : heard.rows())
      <li id="${row.id()}" data-about="${row.about().id()}" data-proposed="${row.isProposed() ? "true" : null}">
        <b>${row.heading()}</b>
        @if(row.isProposed())<span class="hint-line">Not confirmed</span>@endif
        @if(!row.quote().isEmpty())<q>${row.quote()}</q>@endif
        @if(!row.remark().isEmpty())<p class="hint-line">${row.remark()}</p>@endif
        @if(row.mayChange())
        <details open="${!row.entry().noted().isComplete()}">
          <summary aria-label="Edit: ${row.label()}">Edit</summary>
          <form method="post" action="${view.address()}/${row.about() == About.DRY_RUN ? "test" : "approach"}" class="stack" data-parts="${parts}" data-focus="own-question">
            <input type="hidden" name="item" value="${view.round().item()}">
            @if(row.about() == About.APPROACH)
            <textarea name="text" rows="3" maxlength="20000" required aria-label="Your approach">${row.quote()}</textarea>
            @elseif(row.about() == About.DRY_RUN)
            <input type="hidden" name="message" value="${row.entry().seq()}">
            <input type="hidden" name="index" value="${row.entry().index()}">
            <textarea class="code" name="input" rows="2" maxlength="20000" required spellcheck="false" aria-label="Dry run's input" placeholder="${view.sampleInput()}">${row.input()}</textarea>
            <input type="text" class="code" name="expected" maxlength="2000" required autocomplete="off" aria-label="Dry run's result" placeholder="Result" value="${row.entry().noted().detail()}">
            <textarea name="trace" rows="2" maxlength="4000" aria-label="Dry run's steps">${row.quote()}</textarea>
            @else
            <input type="text" class="code" name="${row.about().id()}" list="complexities" required autocomplete="off" aria-label="${row.label()} complexity" placeholder="n log n">
            @endif
            <div class="row">
              <button class="small">Save</button>
              @if(view.round().current().orElseThrow().mayDismiss(row.entry()))<button class="plain small" form="${row.id()}-remove">I didn't say that</button>@endif
            </div>
          </form>
          <form method="post" action="${view.address()}/dismiss" id="${row.id()}-remove" data-parts="${parts}" data-focus="own-question">
            <input type="hidden" name="item" value="${view.round().item()}">
            <input type="hidden" name="message" value="${row.entry().seq()}">
            <input type="hidden" name="index" value="${row.entry().index()}">
          </form>
        </details>
        @elseif(row.isProposed())
        <form method="post" action="${view.address()}/dismiss" data-parts="${parts}" data-focus="own-question">
          <input type="hidden" name="item" value="${view.round().item()}">
          <input type="hidden" name="message" value="${row.entry().seq()}">
          <button class="plain small" name="index" value="${row.entry().index()}">I didn't say that</button>
        </form>
        @endif
      </li>
      @endfor
    </ul>
    <datalist id="complexities">
      @for(var growth : onsite.exercise.ComplexityClass.values())<option value="${growth.notation()}"></option>@endfor
    </datalist>
  </details>
  @if(!heard.proposals().isEmpty())
  <form method="post" action="${view.address()}/confirm" class="row" id="confirm-heard" data-parts="${parts}" data-focus="own-question">
    <input type="hidden" name="item" value="${view.round().item()}">
    <button class="small" name="upTo" value="${heard.upTo()}">${Icons.of("check")}That's right</button>
    <span class="hint-line">It counts once you confirm it.</span>
  </form>
  @endif
  @endif
</div>
