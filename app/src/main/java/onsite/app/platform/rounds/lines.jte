@import onsite.app.platform.rounds.Conversation
@import onsite.interviewer.Topic
@param Conversation conversation
!{var latest = conversation.latest();}
@for(var line : conversation.lines())
  !{String style = line.mine() ? "me" : ((line.byModel() ? "by-model" : "") + (line.equals(latest) ? " latest" : "")).strip();}
  <div class="${style.isEmpty() ? null : style}" id="${line.id()}" tabindex="-1">
    <b>${line.speaker()}</b>
    <div class="prose">${line.text()}</div>
    @if(line.line().topic() instanceof Topic.Introduction && line.seq() == 0)
      <p class="hint-line" id="resume-offer" role="note">
        This interviewer hasn't seen your résumé. To get questions about it,
        <a href="/paste#resume" target="_blank" rel="noopener">paste it</a> after this round.
      </p>
    @endif
  </div>
  @for(String failure : conversation.failuresAfter(line))
    <p class="hint-line model-failure">${failure} Until it's back, this is a guided round.</p>
  @endfor
@endfor
