@import onsite.app.exercises.objectdesign.CodeChurnFigure
@param CodeChurnFigure view
!{var yours = view.yours(); int most = Math.max(1, Math.max(yours.changed(), Math.max(view.good(), view.tangled())));}
<section aria-labelledby="rework">
  <h2 id="rework">${view.title()}</h2>
  <dl class="lengths">
    <div><dt>Yours</dt><dd><progress max="${most}" value="${yours.changed()}" aria-label="Yours"></progress>${yours.changed()}</dd></div>
    <div><dt>A good design</dt><dd><progress max="${most}" value="${view.good()}" aria-label="A good design"></progress>${view.good()}</dd></div>
    <div><dt>A tangled design</dt><dd><progress max="${most}" value="${view.tangled()}" aria-label="A tangled design"></progress>${view.tangled()}</dd></div>
  </dl>
  @if(!view.summary().isEmpty())<p>${view.summary()}</p>@endif
  <p class="hint-line">${view.explanation()}</p>
</section>
