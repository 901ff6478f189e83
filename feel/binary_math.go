package feel

import "math"

// Go's Exp, Log and Pow differ in the last bit between processors and from the JVM. These versions use double-double
// arithmetic for reproducible results. The float64 conversions stop the compiler from fusing operations.

const (
	ln2High = 6.93147180369123816490e-01 // has trailing zero bits, so small multiples are exact
	ln2Low  = 1.90821492927058770002e-10
)

// twoSum returns a+b and its rounding error.
func twoSum(a, b float64) (sum, roundoff float64) {
	sum = a + b
	bb := sum - a
	return sum, (a - (sum - bb)) + (b - bb)
}

// exponential returns e^x.
func exponential(x float64) float64 { return expExtended(x, 0) }

// expExtended returns e^(x+tail), where tail is much smaller than x.
func expExtended(x, tail float64) float64 {
	if math.IsNaN(x) || x > 709.8 || x < -745.2 {
		return math.Exp(x)
	}
	k := math.Round(float64(x * math.Log2E))
	r, low := twoSum(x-float64(k*ln2High), -float64(k*ln2Low))
	low += tail
	square := float64(r * r)
	squareLost := math.FMA(r, r, -square)
	// 1 + r + r²/2 exactly, then r³/6 + …
	term, rest := 1.0, 0.0
	for n := 19.0; n >= 3; n-- {
		rest = float64(term + float64(rest*r)/(n+1))
	}
	rest = float64(float64(square*r)/6) * rest
	sum, roundoff := twoSum(1, r)
	sum, more := twoSum(sum, square/2)
	roundoff += more + squareLost/2 + low + float64(low*r) + rest
	return math.Ldexp(sum+roundoff, int(k))
}

// logarithm returns the natural logarithm.
func logarithm(x float64) float64 {
	if math.IsNaN(x) || math.IsInf(x, 0) || x <= 0 {
		return math.Log(x)
	}
	sum, roundoff := logExtended(x)
	return sum + roundoff
}

// power returns x^y.
func power(x, y float64) float64 {
	f := math.Pow(x, y)
	if x <= 0 || math.IsNaN(f) || math.IsInf(f, 0) || f == 0 || y == 0.5 {
		return f // square roots and special cases are already reproducible
	}
	log, roundoff := logExtended(x)
	p := float64(y * log)
	return expExtended(p, math.FMA(y, log, -p)+float64(y*roundoff))
}

// logExtended returns the natural logarithm of x > 0 and its rounding error.
func logExtended(x float64) (log, roundoff float64) {
	f, exponent := math.Frexp(x)
	if f < math.Sqrt2/2 {
		f *= 2
		exponent--
	}
	f-- // exact
	k := float64(exponent)
	// log(1+f) = 2(s + s³/3 + s⁵/5 + …) with s = f/(2+f)
	bottom, bottomLost := twoSum(2, f)
	s := f / bottom
	sLost := float64(math.FMA(-s, bottom, f)-float64(s*bottomLost)) / bottom
	s2 := float64(s * s)
	rest := 0.0
	for n := 33.0; n >= 3; n -= 2 {
		rest = float64(s2 * (1/n + rest))
	}
	sum, roundoff := twoSum(float64(k*ln2High), 2*s)
	tail, tailLost := twoSum(float64(k*ln2Low), 2*float64(s*rest))
	sum, more := twoSum(sum, tail)
	return twoSum(sum, roundoff+more+tailLost+2*sLost)
}
