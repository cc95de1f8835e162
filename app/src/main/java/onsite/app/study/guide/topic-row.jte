@param onsite.app.study.guide.RoadmapView.Topic topic
@param String rowClass
<li class="${rowClass}">
  <a href="${topic.address()}" aria-label="${topic.spokenRow()}">
    ${topic.standing().svg()}
    <span class="name">${topic.name()}</span>
    <small>
      @if(!topic.importance().isEmpty())
      <b>${topic.importance()}</b>
      @endif
      ${topic.note()}
    </small>
    @if(topic.solved() > 0)
    <progress max="${topic.total()}" value="${topic.solved()}" aria-hidden="true"></progress>
    @endif
    <span class="time">${topic.tally()}</span>
  </a>
</li>
