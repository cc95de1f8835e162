@import onsite.app.platform.html.Icons
@param java.util.List<onsite.app.study.progress.AreaPractice> areas
<ul class="tasks dense">
  @for(var area : areas)
    <li>
      <a href="${area.address()}">
        ${Icons.of(area.finished().isEmpty() ? "circle" : "circle-dot")}
        <span class="name">${area.name()}</span>
        @if(!area.finished().isEmpty())<small>${area.finished()}</small>@endif
      </a>
    </li>
  @endfor
</ul>
