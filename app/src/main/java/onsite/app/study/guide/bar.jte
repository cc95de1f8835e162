@param String solved
@param String there
<svg class="bar" viewBox="0 0 100 6" width="120" height="6" preserveAspectRatio="none" aria-hidden="true">
  <rect class="track" width="100" height="6"/>
  <rect class="there" width="${there}" height="6"/>
  <rect class="fill" width="${solved}" height="6"/>
</svg>
