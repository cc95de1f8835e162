@param java.util.List<onsite.app.study.lists.PracticeHomeView.Tile> tiles
@param String label
<ul class="tiles" aria-label="${label}">
  @for(var tile : tiles)
    <li>
      <a href="${tile.address()}">
        @template.platform.html.sketch(sketch = tile.sketch())
        <b>${tile.name()} <small>${tile.tally()}<span class="unseen"> ${tile.unit()}</span></small></b>
        <span>${tile.summary()}</span>
      </a>
    </li>
  @endfor
</ul>
