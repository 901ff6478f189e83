package identity

import (
	"crypto/sha256"
	"encoding/base64"

	"golang.org/x/crypto/bcrypt"
)

// maxPassword is bcrypt's input limit in bytes.
const maxPassword = 72

// HashPassword returns the bcrypt hash of a password. It deliberately takes about 50 ms.
func HashPassword(password string) []byte {
	hash, err := bcrypt.GenerateFromPassword(bcryptInput(password), bcrypt.DefaultCost)
	if err != nil {
		panic(err) // the length is valid, so only the system's random source can have failed
	}
	return hash
}

// VerifyPassword reports whether hash matches password. It is as slow as HashPassword.
func VerifyPassword(hash []byte, password string) bool {
	return bcrypt.CompareHashAndPassword(hash, bcryptInput(password)) == nil
}

// bcryptInput hashes passwords that exceed bcrypt's limit, so that every byte counts.
func bcryptInput(password string) []byte {
	if len(password) <= maxPassword {
		return []byte(password)
	}
	sum := sha256.Sum256([]byte(password))
	return []byte(base64.RawStdEncoding.EncodeToString(sum[:]))
}
