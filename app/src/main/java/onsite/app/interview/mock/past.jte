@param java.util.List<onsite.app.interview.mock.MockHomeView.Past> lines
<ul class="tasks">@for(var line : lines)
  <li>
    <a href="${line.address()}">
      <span class="name">${line.name()}</span>
      <small>
        ${line.about()}, <time datetime="${line.at().iso()}" title="${line.at().exact()}">${line.at().words()}</time>
      </small>
      <span class="time">${line.state()}</span>
    </a>
  </li>
@endfor</ul>
