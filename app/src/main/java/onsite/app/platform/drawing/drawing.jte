@import onsite.app.platform.drawing.DiagramSequence
@import onsite.app.platform.drawing.SvgPicture
@import onsite.app.platform.drawing.SvgPicture.Shape
@param DiagramSequence drawing
<ol class="drawing">
  @for(var step : drawing.steps())
  !{var picture = step.picture();}
  <li>
    <svg viewBox="0 0 ${picture.width()} ${picture.height()}" width="${picture.width()}" height="${picture.height()}" role="img" aria-label="${picture.description()}">
      @for(var shape : picture.shapes())
      @if(shape instanceof Shape.Box box)
      <rect class="${box.style()}" x="${box.x()}" y="${box.y()}" width="${box.width()}" height="${box.height()}" rx="4"/>
      @elseif(shape instanceof Shape.Circle circle)
      <circle class="${circle.style()}" cx="${circle.x()}" cy="${circle.y()}" r="${circle.radius()}"/>
      @elseif(shape instanceof Shape.Line line)
      <path class="${line.style()}" d="${line.path()}"/>
      @elseif(shape instanceof Shape.Label word)
      <text class="${word.style()}" x="${word.x()}" y="${word.y()}">${word.text()}</text>
      @endif
      @endfor
    </svg>
    @if(!step.note().isEmpty())
    <p>${step.note()}</p>
    @endif
  </li>
  @endfor
</ol>
