@param java.util.List<onsite.app.platform.rounds.ConversationLine> lines
@param String candidate = "You"
<div class="lines">
  @for(var line : lines)
  <div class="${line.mine() ? "me" : line.byModel() ? "by-model" : null}">
    <b>${line.mine() ? candidate : line.speaker()}</b>
    <div class="prose">${line.text()}</div>
  </div>
  @endfor
</div>
