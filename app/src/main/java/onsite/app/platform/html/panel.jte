@param String eyebrow
@param String title
@param gg.jte.Content actions
@param String note = ""
@param String text = ""
@param onsite.app.platform.html.ExerciseThumbnail sketch = null
@param String size = ""
@param String id = "next"
<section class="next ${size}" aria-labelledby="${id}">
  <div>
    <p class="eyebrow">${eyebrow}@if(!note.isEmpty()) <span>${note}</span>@endif</p>
    <h2 class="title" id="${id}">${title}</h2>
    @if(!text.isEmpty())<p>${text}</p>@endif
    @if(!size.equals("low"))<div class="row">${actions}</div>@endif
  </div>
  @if(sketch != null)@template.platform.html.sketch(sketch = sketch)@endif
  @if(size.equals("low"))<div class="row">${actions}</div>@endif
</section>
