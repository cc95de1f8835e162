@import onsite.app.study.guide.RoadmapView
@param RoadmapView.Drawn drawn
@param String current
<svg viewBox="0 0 ${drawn.width()} ${drawn.height()}" width="${drawn.width()}" height="${drawn.height()}" role="group" aria-label="Roadmap: each topic comes after the topics it builds on">
  <defs><marker id="roadmap-arrow" viewBox="0 0 8 8" refX="7" refY="4" markerWidth="7" markerHeight="7" orient="auto"><path class="head" d="M1,1 L7,4 L1,7"/></marker></defs>
  @for(var line : drawn.lines())
  <path class="line" d="${line}" marker-end="url(#roadmap-arrow)"/>
  @endfor
  @for(var node : drawn.nodes())
  !{var topic = node.topic();}
  <a href="${topic.address()}" class="node ${topic.standing().id()}${topic.id().equals(current) ? " now" : ""}" aria-label="${topic.spoken()}" transform="translate(${node.x()},${node.y()})">
    <title>${topic.spoken()}. ${topic.sentence()}@if(!topic.needs().isEmpty()) Builds on ${topic.needs()}.@endif</title>
    <rect class="box" width="${node.width()}" height="${node.height()}" rx="8"/>
    @for(var word : node.words())
    <text class="name" x="10" y="${word.y()}">${word.text()}</text>
    @endfor
    <g class="sign" transform="translate(10,43)">${topic.standing().drawn()}</g>
    @if(topic.solved() > 0)<rect class="track" x="30" y="48" width="${node.bar()}" height="4" rx="2"/>
    <rect class="fill" x="30" y="48" width="${node.filled()}" height="4" rx="2"/>@endif
    <g transform="translate(${node.width()},0)"><text class="count" x="-10" y="54" text-anchor="end">${topic.tally()}</text></g>
  </a>
  @endfor
</svg>
