package identity

import (
	"crypto/sha256"
	"encoding/base64"

	"golang.org/x/crypto/bcrypt"
)

// maxPassword is how many bytes of a password bcrypt looks at.
const maxPassword = 72

// HashPassword is what is kept of a password. It takes some 50 ms, so that guessing takes long too.
func HashPassword(password string) []byte {
	hash, err := bcrypt.GenerateFromPassword(shortened(password), bcrypt.DefaultCost)
	if err != nil {
		panic(err) // the length is the only thing that could be wrong, or the machine has no chance left
	}
	return hash
}

// IsPassword tells whether a hash is that of a password. It takes as long as making one.
func IsPassword(hash []byte, password string) bool {
	return bcrypt.CompareHashAndPassword(hash, shortened(password)) == nil
}

// shortened makes a long password short without leaving any of it out.
func shortened(password string) []byte {
	if len(password) <= maxPassword {
		return []byte(password)
	}
	sum := sha256.Sum256([]byte(password))
	return []byte(base64.RawStdEncoding.EncodeToString(sum[:]))
}
